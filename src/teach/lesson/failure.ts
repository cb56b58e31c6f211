/** A famous failure: a short story, a run that goes wrong, and the edit that fixes it (docs/dev/adding-a-failure.md). */

import { type Field, StrictFields } from '../../core/base/fields.ts';
import { linesOf } from '../../core/base/lines.ts';
import { fail, ok, okUnless, type Result } from '../../core/base/result.ts';
import { unknownWord } from '../../core/base/sentences.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { readCondition, readValue } from '../../core/scenario/query/read-query.ts';
import { readDuration } from '../../core/scenario/units.ts';
import type { GuessQuestion } from '../../core/sim/protocol/presentation.ts';

export const FAILURE_KINDS = ['outage', 'bug', 'known limit'] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

export interface Failure {
  readonly title: string;
  readonly kind: FailureKind;
  /** The system and the date: what the run is modelled after. */
  readonly after: string;
  readonly summary: string;
  readonly topic: string;
  /** A gallery path, or the name of a `.scenario` file beside the story, and an edit of that run. */
  readonly run: { readonly name: string; readonly lines: readonly string[] };
  /** A figure; undefined: the one that the run opens with. */
  readonly view: string | undefined;
  /** The stretch that the timeline shows. The run plays from `at`. */
  readonly at: TrueTime;
  readonly until: TrueTime;
  /** The times of the stills without the fix and with it; undefined: the run's own key moment. */
  readonly keyAt: TrueTime | undefined;
  readonly fixedKeyAt: TrueTime | undefined;
  /** About the run without the fix. */
  readonly guess: GuessQuestion | undefined;
  readonly fix: { readonly title: string; readonly lines: readonly string[] };
  /** Queries that are true of the run without the fix, and with it. */
  readonly brokenWhen: string;
  readonly fixedWhen: string;
  /** Numbers that the page computes for both runs. */
  readonly measures: readonly { readonly title: string; readonly query: string }[];
  /** With links, as in a lesson's text. */
  readonly sources: readonly string[];
  readonly story: Readonly<Record<keyof typeof HEADINGS, string>>;
}

const HEADINGS = {
  happened: 'What happened',
  run: 'In this run',
  fixed: 'With the fix',
  differs: 'Where the model differs',
} as const;

const RULES = {
  keys: [
    'failure',
    'kind',
    'after',
    'summary',
    'topic',
    'run',
    'view',
    'at',
    'until',
    'key',
    'fixed key',
    'ask',
    'yes',
    'decided',
    'fix',
    'broken when',
    'fixed when',
    'measure',
    'source',
  ],
  repeated: ['measure', 'source'],
  withBlock: ['run', 'fix', 'measure'],
} as const;

export function parseFailure(text: string): Result<Failure> {
  const [head = '', ...sections] = linesOf(text).join('\n').split(/^# /m);
  const file = new StrictFields(head, RULES);
  const condition = (field: Field) => {
    file.read(field, readCondition);
    return field.value;
  };
  const section = (heading: string) => {
    const found = sections.find((part) => part.startsWith(`${heading}\n`));
    if (found === undefined) file.problems.push({ path: '', message: `"# ${heading}" is missing` });
    return found?.slice(heading.length).trim() ?? '';
  };
  const run = file.required('run');
  const fix = file.required('fix');
  const ask = file.optional('ask');
  const failure: Failure = {
    title: file.required('failure').value,
    kind: file.read(file.required('kind'), readKind) ?? 'bug',
    after: file.required('after').value,
    summary: file.required('summary').value,
    topic: file.required('topic').value,
    run: { name: run.value, lines: run.block },
    view: file.optional('view')?.value,
    at: file.read(file.required('at'), readDuration) ?? 0,
    until: file.read(file.required('until'), readDuration) ?? 0,
    keyAt: file.read(file.optional('key'), readDuration),
    fixedKeyAt: file.read(file.optional('fixed key'), readDuration),
    guess: ask && {
      ask: ask.value,
      yes: condition(file.required('yes')),
      decidedAt: file.read(file.required('decided'), readDuration) ?? 0,
    },
    fix: { title: fix.value, lines: fix.block },
    brokenWhen: condition(file.required('broken when')),
    fixedWhen: condition(file.required('fixed when')),
    measures: file.all('measure').map((field) => {
      const query = field.block.join(' ');
      file.read(field, () => readValue(query));
      return { title: field.value, query };
    }),
    sources: file.all('source').map(({ value }) => value),
    story: {
      happened: section(HEADINGS.happened),
      run: section(HEADINGS.run),
      fixed: section(HEADINGS.fixed),
      differs: section(HEADINGS.differs),
    },
  };
  return okUnless(file.problems, failure);
}

function readKind(text: string): Result<FailureKind, string> {
  const kind = FAILURE_KINDS.find((known) => known === text);
  return kind === undefined ? fail(unknownWord(text, 'not a kind of failure', FAILURE_KINDS)) : ok(kind);
}
