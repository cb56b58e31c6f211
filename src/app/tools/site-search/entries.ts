/** Everything that the search finds, apart from actions and the steps of lessons. */

import { missingRule } from '#strings/claims.ts';
import * as courseStrings from '#strings/courses.ts';
import { bigIdeas } from '#strings/gallery.ts';
import * as listingStrings from '#strings/listing.ts';
import * as strings from '#strings/palette.ts';
import { plot } from '#strings/plot.ts';
import * as puzzleStrings from '#strings/puzzles.ts';
import { canThisHappen } from '#strings/question.ts';
import { FIELD_TERMS } from '#strings/synonyms.ts';
import * as practiceStrings from '#strings/to-practice.ts';
import { addressOf, questionsOf } from '../../../protocols/questions.ts';
import { readyPlots } from '../../../protocols/ready-plots.ts';
import { synonymsOf } from '../../../protocols/synonyms.ts';
import { contents, type FailureContents, type IdeaContents, type ProtocolContents } from '../../../teach/contents.ts';
import type { Course } from '../../../teach/course/course.ts';
import { ourCourses } from '../../../teach/course/our-courses.ts';
import { practiceAddress } from '../../../teach/practice/addresses.ts';
import type { BuiltInScenario } from '../../document/catalog/built-in-scenario.ts';
import { EXERCISES } from '../../document/catalog/exercises/exercises.ts';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';
import { PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import { TEMPLATES } from '../../document/catalog/templates/templates.ts';
import { topicAddress } from '../../document/open/trail.ts';
import { chapterName } from './course-names.ts';
import type { Entry } from './entry.ts';
import { manualEntries } from './manual-entries.ts';
import { overview } from './overview.ts';

export const KIND_NAMES: Readonly<Record<Entry['kind'], string>> = {
  topic: strings.topic,
  idea: bigIdeas,
  action: strings.action,
  course: strings.course,
  lesson: strings.lesson,
  step: strings.lessonStep,
  manual: strings.manual,
  term: strings.glossary,
  run: strings.run,
  template: strings.run,
  failure: strings.famousFailure,
  chapter: strings.chapter,
  exercise: strings.exercise,
  puzzle: puzzleStrings.puzzle,
  practice: practiceStrings.practice,
  question: canThisHappen,
  plot,
  flaw: strings.flaw,
  rule: listingStrings.rule,
  claim: strings.claim,
};

export const CONTENT_ENTRIES: readonly Entry[] = [
  ...contents.protocols.flatMap(protocolEntries),
  ...partEntries(),
  ...contents.ideas.map(ideaEntry),
  ...contents.failures.map(failureEntry),
  ...[...ourCourses].flatMap(([id, course]) => courseEntries(id, course)),
  ...Object.entries(EXERCISES).map(([id, text]) => codeEntry('exercise', id, text)),
  ...puzzleEntries(),
  ...practiceEntries(),
  ...Object.entries(TEMPLATES).map(([id, text]) => codeEntry('template', id, text)),
  ...manualEntries(),
].map(withTranslatedTerms);

/** Synonyms and many titles are English in every language. This lets the reader's own terms find them. */
function withTranslatedTerms(entry: Entry): Entry {
  const { title, words, aliases = [] } = entry;
  return {
    ...entry,
    aliases: [...aliases, ...translatedTermsIn(title)],
    words: [words, ...translatedTermsIn(words)].join(', '),
  };
}

function translatedTermsIn(text: string): readonly string[] {
  return Object.entries(FIELD_TERMS).flatMap(([key, terms]) => {
    const english = key.replaceAll('-', ' ');
    return terms !== english && text.toLowerCase().includes(english) ? terms.split(', ') : [];
  });
}

function protocolEntries({ id, title: of, runs, listing, flaws, claims, summary }: ProtocolContents): readonly Entry[] {
  const topicWords = `${id}, ${synonymsOf(id)}`;
  const topic = contents.topics.find((one) => one.id === id);
  const pitfall = (name: string) => topic?.wrong.find(({ path }) => path === name)?.text ?? '';
  const entry = (kind: Entry['kind'], name: string, title: string, about: string, target: string): Entry => ({
    ...{ id: `${kind} ${id}/${name}`, kind, title, of, about, target, topic: id },
    // A path of two words is mostly the term that the run shows: `write-skew`, `split-brain`.
    aliases: kind === 'run' && name.split('-').length === 2 ? [name] : [],
    words: synonymsOf(`${id}/${name}`),
    related: `${name}, ${pitfall(name)}, ${topicWords}, ${KIND_NAMES[kind]} ${kind === 'flaw' ? 'break flaw bug' : kind === 'claim' ? 'invariant' : ''}`,
  });
  const first = `#/${id}/${runs[0]?.path}`;
  return [
    {
      id: `topic ${id}`,
      kind: 'topic',
      title: of,
      of: '',
      about: topic?.short || summary,
      aliases: [id, of.replace(/[:(：（].*/, '')],
      words: topicWords,
      related: `${summary} ${topic?.idea ?? ''} ${topic?.usedIn ?? ''}, ${topic?.read.join(', ')}`,
      topic: id,
      target: topicAddress(id),
    },
    ...contents.lessons
      .filter(({ protocol }) => protocol === id)
      .map(({ name, title, source }) => entry('lesson', name.slice(id.length + 1), title, source, `#/lesson/${name}`)),
    ...runs
      // One action stands for all blank sheets.
      .filter(({ path, repeats }) => repeats === undefined && !path.startsWith(BLANK_SHEET))
      .map(({ path, title, look }) => entry('run', path, title, look, `#/${id}/${path}`)),
    ...questionsOf(id).map((one) => ({ ...entry('question', one.id, one.title, '', addressOf(one)), words: one.id })),
    ...readyPlots
      .filter(({ topics }) => topics[0] === id)
      .map((one) => {
        const found = entry('plot', one.id, one.title, '', one.address);
        // Its title is a question, so its synonyms are the names that people type.
        return { ...found, aliases: found.words.split(', ').filter(Boolean), words: `${one.id}, plot` };
      }),
    ...listing.flatMap(({ heading, lines }) =>
      lines.flatMap(({ text, rule }) => {
        if (rule === undefined) return [];
        const about = [heading, rule.expression].filter(Boolean).join(': ');
        return { ...entry('rule', rule.id, text, about, topicAddress(id, `rule-${rule.id}`)), words: rule.id };
      }),
    ),
    ...flaws.map(({ id: flaw, title, rule, exposedBy }) =>
      entry('flaw', flaw, title, `${missingRule} ${rule}`, `#/${id}/${exposedBy}`),
    ),
    ...claims.map(({ id: name, claim, source }) => entry('claim', name, claim, source, first)),
  ];
}

/** Parts of a topic that the overview lists by themselves, such as Raft's consistency models. */
function partEntries(): readonly Entry[] {
  const parts = overview.flatMap(({ entries }) => entries).filter(({ id, address }) => address !== topicAddress(id));
  return parts.map(({ id, title, short, address }) => {
    const name = address.slice(topicAddress('').length);
    return {
      id: `topic ${name}`,
      kind: 'topic',
      title,
      of: '',
      about: short,
      words: synonymsOf(name),
      related: '',
      target: address,
      topic: id,
    };
  });
}

function ideaEntry({ id, title, aliases, words, definition }: IdeaContents): Entry {
  return {
    id: `idea ${id}`,
    kind: 'idea',
    title,
    of: '',
    about: definition,
    aliases,
    words,
    related: '',
    target: topicAddress(id),
  };
}

function failureEntry({ id, title, kind, after, summary, topic, reports }: FailureContents): Entry {
  return {
    ...{ id: `failure ${id}`, kind: 'failure', title, of: '', about: summary, target: `#/failure/${id}` },
    words: [id, after, kind, strings.famousFailure, ...reports].join(', '),
    related: topic,
    topic,
  };
}

function puzzleEntries(): readonly Entry[] {
  const { puzzles, introduction } = puzzleStrings;
  const all = { id: 'puzzles', title: puzzles, of: '', about: introduction, related: '', target: '#/puzzles' };
  return [
    { ...all, kind: 'puzzle', words: 'puzzles game challenge be the network' },
    ...PUZZLES.map(({ id, title, goal, topic, address }): Entry => {
      const of = contents.protocols.find((one) => one.id === topic)?.title ?? '';
      const related = `${topic} ${synonymsOf(topic)}`;
      return {
        id: `puzzle ${id}`,
        kind: 'puzzle',
        title,
        of,
        about: goal,
        words: 'puzzle',
        related,
        target: address,
        topic,
      };
    }),
  ];
}

function practiceEntries(): readonly Entry[] {
  const { practice: title, introduction, searchWords } = practiceStrings;
  const words = `practice, practise, ${searchWords}`;
  const all = { kind: 'practice', title, of: '', about: introduction, words, related: '' } as const;
  return [
    { ...all, id: 'practice', target: practiceAddress() },
    {
      ...all,
      id: 'homework',
      title: practiceStrings.homeworkAndWorksheets,
      about: practiceStrings.aboutHomework,
      words: practiceStrings.teacherWords,
      aliases: ['homework', 'worksheet'],
      target: practiceAddress('teach'),
    },
    ...contents.protocols
      .filter(({ practice }) => practice.length > 0)
      .map(({ id, title: of, practice }) => ({
        ...all,
        id: `practice ${id}`,
        title: practiceStrings.practiceOf(of),
        // A first synonym of one word is the topic's abbreviation, such as “2PC”. Other topics may mention that too.
        words: `${words}, ${/^\w+(?=,)/.exec(synonymsOf(id))?.[0] ?? ''}`,
        related: `${id}, ${synonymsOf(id)}, ${practice.map((kind) => kind.title).join(', ')}`,
        target: practiceAddress(id),
        topic: id,
      })),
  ];
}

function courseEntries(id: string, course: Course): readonly Entry[] {
  const { title, by, short, words: more, unit, chapters } = course;
  const words = `${title} ${short} ${more}`;
  const target = `#/course/${id}`;
  return [
    {
      id: `course ${id}`,
      kind: 'course',
      title,
      of: '',
      about: by,
      words: `${words} ${by}`,
      related: strings.course,
      target,
    },
    ...chapters.map(
      ({ number, title: own, items, lacks }): Entry => ({
        id: `chapter ${id}/${number}`,
        kind: 'chapter',
        title: own,
        of: chapterName(course, number),
        about: items.length === 0 ? courseStrings.nothingForThis : title,
        words: `${short} ${number}, ${more} ${unit} ${number} ${unit === 'chapter' ? `ch ch${number}` : 'lec'}`,
        related: `${words} ${lacks.join(' ')}`,
        target: `${target}/${number}`,
      }),
    ),
  ];
}

/** An exercise, or an algorithm to start from. */
function codeEntry(kind: 'exercise' | 'template', id: string, text: BuiltInScenario): Entry {
  return {
    ...{ id: `${kind} ${id}`, kind, title: text.title, about: text.hint, related: '' },
    of: strings.inJavaScript,
    words: kind === 'template' ? 'code template algorithm program write' : 'exercise code task homework assignment',
    target: () => void import('../../document/navigation/open-text.ts').then(({ openBuiltIn }) => openBuiltIn(text)),
  };
}
