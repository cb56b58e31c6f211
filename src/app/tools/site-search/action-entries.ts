/** The actions that the search finds: commands, the tabs of Share, and pages. */

import { TITLES, whatIf } from '#strings/commands.ts';
import { searchWords } from '#strings/diagram.ts';
import { gossipGlomers } from '#strings/front.ts';
import { lessons } from '#strings/gallery.ts';
import * as strings from '#strings/palette.ts';
import { canThisHappen, stateAGoal } from '#strings/question.ts';
import { drawYourOwn } from '#strings/sheet.ts';
import * as shellStrings from '#strings/shell.ts';
import { COMMAND_WORDS, SHARE_CONTEXT, SHARE_WORDS } from '#strings/synonyms.ts';
import { own } from '../../../core/base/own.ts';
import { contents } from '../../../teach/contents.ts';
import { ideaLessonAddress, topicAddress } from '../../document/open/trail.ts';
import type { ShareTab } from '../../document/session/ui.ts';
import type { Answer, Entry } from './entry.ts';
import { overview } from './overview.ts';
import { MAX_QUERY_LENGTH } from './query.ts';
import { asksAboutOwnCase, asksIfPossible, termOf, VAGUE_TERMS, wordsOf } from './terms.ts';
import { topicNamed } from './topic-named.ts';

/** The page's side of the actions, so that the search itself needs no browser. */
export interface Actions {
  /** Without an address, it acts on the open run. */
  readonly runCommand: (id: string, address?: string) => void;
  /** Without an address, the open run is shared. */
  readonly share: (tab: ShareTab, address?: string) => void;
}

const SHARE_TABS: readonly (readonly [tab: ShareTab, title: string])[] = [
  ['picture', strings.saveAPicture],
  ['slides', strings.makeSlides],
  ['film', strings.makeFilm],
  ['embed', strings.embedInAPage],
  ['handout', strings.printAHandout],
];

/** By command id. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  gallery: [lessons, 'gallery'],
  'side-by-side': [whatIf],
  'message-types': COMMAND_WORDS['message-types']?.split(', ') ?? [],
};

const GLOMERS_WORDS = 'Maelstrom, Fly.io challenges, tape, wasm, WebAssembly';

/** A command's entry has the command's id. */
export function actionEntries({ runCommand, share }: Actions): readonly Entry[] {
  return [
    ...Object.entries(TITLES)
      .filter(([id]) => id !== 'palette')
      .map(([id, title]) => ({
        ...action(id, title, () => runCommand(id)),
        aliases: own(ALIASES, id) ?? [],
      })),
    ...SHARE_TABS.map(([tab, title]) => ({
      ...action(`share-${tab}`, title, () => share(tab)),
      about: strings.usesTheOpenRun,
      related: SHARE_CONTEXT,
    })),
    { ...action('diagram', drawYourOwn, '#/vector/blank-sheet'), words: searchWords },
    action('courses', shellStrings.courses, '#/courses'),
    action('failures', shellStrings.famousFailures, '#/failures'),
    { ...action('gossip-glomers', gossipGlomers, '#/gossip-glomers'), words: GLOMERS_WORDS },
    action('grade', strings.gradeAnswers, '#/grade'),
    action('class', strings.whoSolvedWhat, '#/grade'),
  ];
}

function action(id: string, title: string, target: Entry['target']): Entry {
  const words = `${own(COMMAND_WORDS, id) ?? ''}, ${own(SHARE_WORDS, id) ?? ''}`;
  return { id, kind: 'action', title, of: '', about: '', words, related: '', target };
}

/** "Can…?" also offers the search that answers it. With "in Raft" or "Raft: can…", it opens on a run of that topic. */
export function withGoalAction(typed: string, { runCommand }: Actions, answer: (typed: string) => Answer): Answer {
  const { entries, note } = answer(typed);
  if (!asksIfPossible(typed)) return { entries, note };
  const text = typed.slice(0, MAX_QUERY_LENGTH);
  const subject = (/^(\w+)\W+can\b/i.exec(text) ?? /\b(?:in|with|en) (.+)/i.exec(text))?.[1];
  const address = subject && topicNamed(subject, answer(subject));
  const topic = contents.topics.find(({ id }) => topicAddress(id) === address);
  const open = () => runCommand('goal', topic && `#/${topic.id}/${topic.scene}`);
  const goal = { ...action('goal', canThisHappen, open), of: topic?.title ?? '', about: stateAGoal };
  const others = entries.filter(({ id }) => id !== goal.id);
  return { entries: others.toSpliced(asksAboutOwnCase(typed) || entries[0]?.id === goal.id ? 0 : 1, 0, goal), note };
}

/** "quorum slides" names a format and a subject. The first result then makes slides of that subject. */
export function shareAnswer(typed: string, actions: Actions, answer: (typed: string) => Answer): Answer | undefined {
  const words = wordsOf(typed.slice(0, MAX_QUERY_LENGTH));
  // Not by stems: a sliding window is not a slide.
  const [id] =
    Object.entries(SHARE_WORDS).find(([, names]) => wordsOf(names).some((name) => words.includes(name))) ?? [];
  const action = actionEntries(actions).find((entry) => entry.id === id);
  if (action === undefined) return undefined;
  const ofAction = wordsOf(`${action.title} ${action.words} ${action.related}`).map(termOf);
  const rest = words.filter((word) => !ofAction.includes(termOf(word)));
  const isVague = rest.every((word) => VAGUE_TERMS.has(termOf(word)));
  const { entries, note } = answer(isVague ? '' : rest.join(' '));
  // A film or a picture shows one run, never a lesson or a big idea.
  const isOfRun = id === 'share-film' || id === 'share-picture';
  const subject = entries.find(({ kind }) => kind !== 'idea' || !isOfRun);
  const shared = subject && shareOf(action, subject, actions);
  const lesson = entries.find(({ kind, topic }) => (kind === 'lesson' || kind === 'step') && topic === shared?.topic);
  const whole = lesson && lesson !== subject && !isOfRun ? shareOf(action, lesson, actions) : undefined;
  const beside = whole === undefined ? [] : [{ ...whole, id: `${id}-lesson`, about: strings.sharesALesson }];
  return { entries: [shared ?? action, ...beside, ...entries.filter((entry) => entry.id !== id)], note };
}

/** The Share action for the run or lesson that `subject` shows; undefined: the two do not go together. */
function shareOf(action: Entry, subject: Entry, { share }: Actions): Entry | undefined {
  const tab = SHARE_TABS.find(([tab]) => action.id === `share-${tab}`)?.[0];
  const topic = contents.topics.find(({ id }) => id === subject.topic);
  const { kind, title, target } = subject;
  if (tab === undefined) return undefined;
  const idea = contents.ideas.find(({ id }) => target === topicAddress(id));
  if (idea !== undefined)
    return {
      ...action,
      title: `${action.title}: ${title}`,
      about: '',
      target: () => share(tab, ideaLessonAddress(idea.id)),
    };
  if (topic === undefined) return undefined;
  const isPlayed = typeof target === 'string' && ['run', 'lesson', 'step', 'flaw'].includes(kind);
  const part = overview.flatMap(({ entries }) => entries).find(({ address }) => address === target) ?? topic;
  const address = isPlayed ? target : `#/${topic.id}/${part.scene}`;
  const run = contents.protocols.find(({ id }) => id === topic.id)?.runs.find(({ path }) => path === part.scene);
  return {
    ...action,
    title: `${action.title}: ${isPlayed ? title : part.title}`,
    about: isPlayed || run === undefined ? '' : strings.sharesOneRun(run.title),
    topic: topic.id,
    target: () => share(tab, address),
  };
}
