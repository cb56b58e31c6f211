/** What each kind of static page says. It has nothing that the lab holds back until the reader has guessed. */

import * as failures from '#strings/failures.ts';
import { headline, pageTitle } from '#strings/front.ts';
import * as strings from '#strings/gallery.ts';
import { famousFailures, titleOf } from '#strings/shell.ts';
import { assert, present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { firstSentences } from '../../core/base/words.ts';
import { textWithRolesAndConditions } from '../../core/sim/define/runs.ts';
import { passingWorld, runToEnd, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { GalleryRun } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { sentenceAt } from '../../draw/sentence-at.ts';
import { ideaPicture } from '../../media/idea-picture.ts';
import { manualPage, plainText as plainMarkdown } from '../../prose/manual-pages.ts';
import { load, loadAll, loaded } from '../../protocols/loading.ts';
import { rest, sections } from '../../protocols/registry.ts';
import { sectionOf } from '../../protocols/sections.ts';
import { topicFiles, topicOf } from '../../protocols/topics.ts';
import type { Moment } from '../../story/moments/moment.ts';
import { withNames } from '../../story/names.ts';
import { galleryScenario } from '../../story/origin.ts';
import { loadRun } from '../../teach/idea/load-run.ts';
import { type OurIdea, ourIdeas } from '../../teach/idea/our-ideas.ts';
import { KINDS } from '../../teach/lesson/failure-kinds.ts';
import { viewsOfStep } from '../../teach/lesson/figures-of-step.ts';
import { plainText } from '../../teach/lesson/markup.ts';
import { type OurFailure, ourFailures } from '../../teach/lesson/our-failures.ts';
import { type OurLesson, ourLessons } from '../../teach/lesson/our-lessons.ts';
import { startOf } from '../../teach/lesson/step-times.ts';
import { tellRun } from '../../tell/tell-run.ts';
import { type Opened, openLink, openText } from '../api/open-scenario.ts';
import type { PageLink, Part, PicturedRun, SitePage } from './site-page.ts';

export type PageContent = Omit<SitePage, 'route'>;

const IDEA_PICTURE = { width: 612, height: 380 };

export async function frontPage(): Promise<PageContent> {
  return { ...(await topicsPage()), kind: 'front', title: titleOf(pageTitle) };
}

export async function topicsPage(): Promise<PageContent> {
  const protocols = await loadAll();
  const parts = [...sections, rest].map(({ title }) => ({
    heading: title,
    items: protocols.filter(({ id }) => sectionOf(id, '') === title).map(topicLink),
  }));
  return {
    kind: 'topics',
    title: strings.topics,
    description: headline,
    lead: [{ text: headline }],
    parts: [{ heading: strings.bigIdeas, items: ourIdeas.map(topicLink) }, ...parts],
  };
}

export async function topicPage(protocol: ProtocolDefinition): Promise<PageContent> {
  const { id, title, gallery } = protocol;
  const { idea, scene, differs, read } = topicOf(protocol);
  const lessons = ourLessons
    .filter((one) => one.protocol === id)
    .map(({ name, lesson }) => ({ route: `#/lesson/${name}`, title: lesson.title }));
  const stories = ourFailures
    .filter(({ topic }) => topic === id)
    .map((one) => ({ route: `#/failure/${one.id}`, title: one.title }));
  const runs = gallery.map((run) => ({
    route: `#/${id}/${run.path}`,
    title: galleryScenario(run, protocol)?.title || run.path,
  }));
  return {
    kind: 'topic',
    title,
    description: idea,
    run: await pictured(present(gallery.find(({ path }) => path === scene) ?? gallery[0], `a run of ${id}`)),
    lead: [{ text: idea }, { heading: strings.lessons, items: lessons }],
    parts: [
      { heading: strings.allRuns, items: runs },
      { heading: famousFailures, items: stories },
      { heading: strings.howTheModelDiffers, items: differs },
      { heading: strings.read, items: read },
    ],
  };
}

export async function runPage(protocol: ProtocolDefinition, ready: GalleryRun): Promise<PageContent> {
  const run = await pictured(ready);
  const { simulation } = run;
  const description = withNames(simulation, ready.look || protocol.summary);
  const { moments = [] } = atOnce(tellRun(simulation, { moments: true }));
  return {
    kind: 'run',
    title: simulation.scenario.title,
    description,
    parent: topicLink(protocol),
    run,
    lead: [{ heading: protocol.title, text: description }, { text: simulation.scenario.notes ?? '' }],
    parts: [{ heading: failures.whatHappened, items: moments.map((moment) => momentText(simulation, moment)) }],
  };
}

function momentText(run: Simulation, moment: Moment): string {
  return sentenceAt(run, passingWorld(run, moment.at), moment, 'timeline')
    .parts.map(({ text }) => text)
    .join('');
}

/** Only the first step: later ones tell the answers to earlier questions. */
export async function lessonPage({ name, protocol, lesson }: OurLesson): Promise<PageContent> {
  const { run, text, question } = present(lesson.steps[0], `a step of ${name}`);
  assert(run !== undefined && run.kind !== 'edit', `the first step of ${name} names a run`);
  const simulation = computed(await (run.kind === 'text' ? openText(run.text) : openLink(`#/${run.path}`)));
  return {
    kind: 'lesson',
    title: lesson.title,
    description: firstSentences(withNames(simulation, plainText(text)), 3),
    parent: await loadTopicLink(protocol),
    run: {
      simulation,
      figure: viewsOfStep(lesson, 0, simulation, true).figure,
      at: startOf(lesson, 0),
      hidesFuture: true,
      lesson,
    },
    lead: [{ markup: text }, { markup: question?.question ?? '' }],
    parts: [],
  };
}

export async function failurePage({
  id,
  title,
  kind,
  after,
  story,
  sources,
  topic,
  at,
  until,
}: OurFailure): Promise<PageContent> {
  const opened = await openLink(`#/failure/${id}`);
  return {
    kind: 'failure',
    title,
    description: firstSentences(plainText(story.happened), 2),
    parent: await loadTopicLink(topic),
    run: { simulation: computed(opened), figure: opened.view?.view, at, shows: until - at, hidesFuture: true },
    lead: [
      { markup: `**${KINDS[kind].one}** · ${failures.after(after)}`, keepsIds: true },
      { markup: story.happened, keepsIds: true },
    ],
    parts: [{ heading: failures.whereTheModelDiffers, markup: story.differs }, sourceList(failures.sources, sources)],
  };
}

export async function ideaPage(idea: OurIdea): Promise<PageContent> {
  const runs = await Promise.all([loadRun(idea.runs[0]), loadRun(idea.runs[1])]);
  return {
    kind: 'idea',
    title: idea.title,
    description: idea.definition,
    lead: [{ text: idea.definition }, { text: withNames(runs[0], idea.setting) }],
    parts: [
      ...runs.map((run) => ({
        heading: run.title,
        text: withNames(runs[0], run.text),
        drawing: atOnce(ideaPicture(run, computed(run), IDEA_PICTURE)),
      })),
      { text: idea.caveat },
      ...idea.sections.map(({ heading, text }) => ({ heading, markup: text })),
      sourceList(strings.read, idea.read),
    ],
  };
}

export function pageOfManual(name: string): PageContent {
  const manual = present(manualPage(name), `page ${name} of the manual`);
  const first = manual.sections[0]?.blocks.find(({ type }) => type === 'paragraph');
  const description = first ? firstSentences(plainMarkdown([first]).trim(), 2) : manual.title;
  return { kind: 'manual', title: manual.title, description, manual, lead: [], parts: [] };
}

async function pictured(run: GalleryRun): Promise<PicturedRun> {
  return {
    simulation: computed(await openText(textWithRolesAndConditions(run))),
    figure: run.view,
    at: 0,
    shows: run.shows,
  };
}

function computed({ scenario, protocol }: Pick<Opened, 'scenario' | 'protocol'>): Simulation {
  return runToEnd(scenario, protocol);
}

function sourceList(heading: string, sources: readonly string[]): Part {
  return { heading, markup: sources.map((source) => `- ${source}`).join('\n'), keepsIds: true };
}

function topicLink({ id, title }: Pick<ProtocolDefinition, 'id' | 'title'>): PageLink {
  return { route: `#/topic/${id}`, title, text: topicFiles.get(id)?.short ?? '' };
}

async function loadTopicLink(id: string): Promise<PageLink> {
  await load(id);
  return topicLink(present(loaded(id), `protocol ${id}`));
}
