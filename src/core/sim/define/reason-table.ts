/** A protocol's reasons for faults, each with the condition under which it is true (docs/dev/protocol-parts.md). */
import { say, type Words } from '#say';
import { present } from '../../base/assert.ts';
import type { FaultedRun, Reason } from '../protocol/tolerance.ts';
import { type Condition, hitsOnly, holds } from './fault-condition.ts';
import { type Incident, incidentOf } from './incident.ts';
import type { MessageSpecs, StepSpecs } from './messages.ts';

/**
 * In a string, `{process}` is the fault's process, and `{from}` and `{to}` are the sender and receiver of the first
 * message that it hits. Other placeholders come from `names`. The row does not apply if a placeholder has no value, or
 * if a function returns no text. A record gives one sentence per message type.
 */
type Sentence<Messages extends MessageSpecs, Steps extends StepSpecs> =
  string | Query<Messages, Steps, Words | false | undefined> | { readonly [Type in keyof Messages]?: string };

type Query<Messages extends MessageSpecs, Steps extends StepSpecs, Answer = unknown> = (
  run: Incident<Messages, Steps>,
) => Answer;

type Name<Messages extends MessageSpecs, Steps extends StepSpecs> =
  string | number | Query<Messages, Steps, Words | number | false | undefined>;

interface Row {
  readonly condition: Condition;
  readonly tests: readonly Query<MessageSpecs, StepSpecs>[];
  readonly sentence: Sentence<MessageSpecs, StepSpecs>;
  readonly kind: Omit<Reason, 'text'>;
}

interface RowStart<Messages extends MessageSpecs, Steps extends StepSpecs> {
  /** Adds a test that a `Condition` cannot express. */
  and(test: Query<Messages, Steps>): RowStart<Messages, Steps>;
  tolerated(sentence: Sentence<Messages, Steps>): Row;
  /** Like `tolerated`, but the sentence is shown only if the fault makes nothing worse. */
  ifHarmless(sentence: Sentence<Messages, Steps>): Row;
  harmful(sentence: Sentence<Messages, Steps>): Row;
}

/** A row, or a `provided` test or `names` placeholders that apply to all the rows after it. */
type Entry<Messages extends MessageSpecs, Steps extends StepSpecs> =
  | Row
  | { readonly provided: Query<Messages, Steps> }
  | { readonly names: Readonly<Record<string, Name<Messages, Steps>>> };

type Names = Readonly<Record<string, Name<MessageSpecs, StepSpecs>>>;

const BUILT_IN_NAMES: Names = { process: (run) => run.process, from: (run) => run.from, to: (run) => run.to };

export function reasonTable<Messages extends MessageSpecs = MessageSpecs, Steps extends StepSpecs = StepSpecs>(
  table: (
    when: (condition?: Condition<Messages, Steps>) => RowStart<Messages, Steps>,
  ) => readonly Entry<Messages, Steps>[],
): readonly ((run: FaultedRun) => Reason | undefined)[] {
  const when = (condition: Condition = {}) => rowStart(condition, []);
  // The cast is safe, because the protocol recorded the trace with the same message and step types.
  const entries = table(when as never) as readonly Entry<MessageSpecs, StepSpecs>[];
  return entries.flatMap((row, index) => {
    if (!('sentence' in row)) return [];
    const above = entries.slice(0, index);
    const tests = [...above.flatMap((one) => ('provided' in one ? one.provided : [])), ...row.tests];
    const names: Names = Object.assign({}, BUILT_IN_NAMES, ...above.map((one) => ('names' in one ? one.names : {})));
    return sentenceBuildersOf(row.sentence, names).map((tell) => (run: FaultedRun) => {
      const incident = incidentOf(run);
      const text = holds(row.condition, incident) && tests.every((test) => test(incident)) && tell(incident);
      return text ? { text, ...row.kind } : undefined;
    });
  });
}

function rowStart(condition: Condition, tests: Row['tests']): RowStart<MessageSpecs, StepSpecs> {
  return {
    and: (test) => rowStart(condition, [...tests, test]),
    tolerated: (sentence) => ({ condition, tests, sentence, kind: { isTolerated: true } }),
    ifHarmless: (sentence) => ({ condition, tests, sentence, kind: { isTolerated: true, isOnlyIfHarmless: true } }),
    harmful: (sentence) => ({ condition, tests, sentence, kind: { isTolerated: false } }),
  };
}

function sentenceBuildersOf(
  sentence: Row['sentence'],
  names: Names,
): Query<MessageSpecs, StepSpecs, Words | false | undefined>[] {
  if (typeof sentence === 'function') return [sentence];
  if (typeof sentence === 'string') return [(run) => fillPlaceholders(sentence, names, run)];
  return Object.entries(sentence).map(
    ([type, text = '']) =>
      (run) =>
        hitsOnly([type], run) && fillPlaceholders(text, names, run),
  );
}

function fillPlaceholders(sentence: string, names: Names, run: Incident): Words | false {
  const slots = [...sentence.matchAll(/\{(\w+)\}/g)].map(([, id = '']) => {
    const name = present(names[id], `name {${id}}`);
    return typeof name === 'function' ? name(run) : name;
  });
  return slots.every((slot) => slot || slot === 0) && say(sentence.split(/\{\w+\}/), ...slots);
}
