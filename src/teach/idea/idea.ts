/** A big idea, such as a theorem: its definition, and two runs that contrast (docs/dev/adding-an-idea.md). */
import { StrictFields } from '../../core/base/fields.ts';
import { linesOf } from '../../core/base/lines.ts';
import { fail, ok, okUnless, type Result } from '../../core/base/result.ts';
import { unknownWord } from '../../core/base/sentences.ts';
import { HISTORY_MODELS, type HistoryModel } from '../../core/check/check-history.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { readCondition } from '../../core/scenario/query/read-query.ts';
import { readDuration } from '../../core/scenario/units.ts';

export interface Idea {
  readonly title: string;
  /** For the search: other names, and words that belong to it. */
  readonly aliases: readonly string[];
  readonly words: string;
  readonly definition: string;
  /** What the two runs have in common. */
  readonly setting: string;
  readonly runs: readonly [IdeaRun, IdeaRun];
  /** What the runs do not prove. */
  readonly caveat: string;
  /** In the markup of lessons. */
  readonly sections: readonly { readonly heading: string; readonly text: string }[];
  /** Ids of topics and other ideas. */
  readonly topics: readonly string[];
  readonly lessons: readonly string[];
  readonly failures: readonly string[];
  readonly read: readonly string[];
}

export interface IdeaRun {
  readonly title: string;
  /** A gallery path, and an edit of that run. */
  readonly path: string;
  readonly edit: readonly string[];
  /** The picture is the history, checked against this model; undefined: it is the scene at the time `at`. */
  readonly history: HistoryModel | undefined;
  /** The processes that the scene draws; undefined: all. */
  readonly show: readonly string[] | undefined;
  readonly at: TrueTime;
  readonly text: string;
  /** A query that says what `text` says. It is false of the other run. */
  readonly check: string;
}

const SIDES = ['first', 'second'] as const;
const RULES = {
  keys: [
    ...[
      'idea',
      'aliases',
      'words',
      'definition',
      'setting',
      'history',
      'show',
      'caveat',
      'topics',
      'lessons',
      'failures',
      'read',
    ],
    ...SIDES.flatMap((side) => [side, `${side} run`, `${side} at`, `${side} text`, `${side} check`]),
  ],
  repeated: ['read'],
  withBlock: SIDES.map((side) => `${side} run`),
};

export function parseIdea(text: string): Result<Idea> {
  const [head = '', ...sections] = linesOf(text).join('\n').split(/^# /m);
  const file = new StrictFields(head, RULES);
  const list = (key: string) => file.optional(key)?.value.split(/,\s*/) ?? [];
  const idea: Idea = {
    title: file.required('idea').value,
    aliases: list('aliases'),
    words: file.required('words').value,
    definition: file.required('definition').value,
    setting: file.required('setting').value,
    runs: [readRun(file, 'first'), readRun(file, 'second')],
    caveat: file.required('caveat').value,
    sections: sections.map((section) => {
      const [heading = '', ...lines] = section.trim().split('\n');
      return { heading, text: lines.join('\n') };
    }),
    topics: list('topics'),
    lessons: list('lessons'),
    failures: list('failures'),
    read: file.all('read').map(({ value }) => value),
  };
  return okUnless(file.problems, idea);
}

function readRun(file: StrictFields<string>, side: (typeof SIDES)[number]): IdeaRun {
  const run = file.required(`${side} run`);
  const check = file.required(`${side} check`);
  file.read(check, readCondition);
  return {
    title: file.required(side).value,
    path: run.value,
    edit: run.block,
    history: file.read(file.optional('history'), readModel),
    show: file.optional('show')?.value.split(/,\s*/),
    at: file.read(file.required(`${side} at`), readDuration) ?? 0,
    text: file.required(`${side} text`).value,
    check: check.value,
  };
}

function readModel(text: string): Result<HistoryModel, string> {
  const model = HISTORY_MODELS.find((known) => known === text);
  return model === undefined ? fail(unknownWord(text, 'not a consistency model', HISTORY_MODELS)) : ok(model);
}
