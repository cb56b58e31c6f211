/** The protocol-independent schema of a scenario's JSON form. Times are converted to µs. */

import * as v from 'valibot';
import { quote, unknownWord } from '../../base/sentences.ts';
import { MARK_KINDS } from '../../model/mark.ts';
import type { FaultKind, OperationKind } from '../../model/scenario.ts';
import { MAX_RULE_LENGTH } from '../../rules/read-rule.ts';
import { isAddress } from '../../sim/staging/lines.ts';
import {
  DRIFT_PPM,
  MAX_CLIENTS,
  MAX_DURATION,
  MAX_FAULTS,
  MAX_FLAWS,
  MAX_KEY_LENGTH,
  MAX_LINK_BYTES,
  MAX_MARK_LENGTHS,
  MAX_MARKS,
  MAX_MESSAGE_NUMBER,
  MAX_NOTES_LENGTH,
  MAX_ORDINAL,
  MAX_PLOT_SEEDS,
  MAX_PLOT_VARIANTS,
  MAX_PROCESSES,
  MAX_QUEUE,
  MAX_REQUESTS,
  MAX_SEED,
  MAX_SKEW,
  MAX_TITLE_LENGTH,
  MAX_VALUE_LENGTH,
  MAX_WORDS_LENGTH,
} from '../limits.ts';
import {
  address,
  code,
  id,
  integer,
  integerAsWritten,
  isRecord,
  milliseconds,
  millisecondsRange,
  name,
  probability,
  text,
  time,
} from './json-values.ts';

export const VERSION = 1;
export const TRANSPORTS = ['datagram', 'reliable', 'authenticated'] as const;
export const TIMINGS = ['synchronous', 'partially-synchronous', 'asynchronous'] as const;
export const PROCESS_MODELS = ['crash-stop', 'crash-recovery', 'arbitrary'] as const;
export const INTERVALS = ['fixed', 'random'] as const;
export const OPERATIONS: readonly OperationKind[] = ['read', 'write', 'cas', 'append'];
export const FAULT_KINDS: readonly FaultKind[] = [
  ...(['cut', 'partition', 'isolate', 'degrade', 'drop', 'duplicate', 'delay'] as const),
  ...(['pause', 'crash', 'restart', 'skew', 'drift', 'corrupt', 'trigger', 'snooze'] as const),
  ...(['hold', 'deliver', 'lose', 'wipe', 'slow'] as const),
];

const delays = millisecondsRange(0, MAX_DURATION);
/** Selects one copy of a message, or one of several timers with the same name. */
const ordinal = v.exactOptional(integer(1, MAX_ORDINAL));
/** `when` takes the place of `at`. */
const whenFields = {
  at: v.exactOptional(time),
  when: v.exactOptional(text(1, MAX_RULE_LENGTH)),
  after: v.exactOptional(time),
  for: v.exactOptional(milliseconds(1, MAX_DURATION)),
};
const messages = v.lazy((input) =>
  typeof input === 'string' && !isAddress(input) ? text(1, MAX_RULE_LENGTH) : address,
);
const end = v.union([id, v.literal('*')], ({ input }) =>
  typeof input === 'string' ? `${quote(input)} is neither an id nor "*"` : 'is neither an id nor "*"',
);
const link = { from: end, to: end, bothWays: v.exactOptional(v.boolean(), true) };

const fault = v.variant(
  'kind',
  [
    lasting('cut', link),
    lasting('partition', { groups: list(list(id, 1, MAX_PROCESSES + MAX_CLIENTS), 2, MAX_PROCESSES + MAX_CLIENTS) }),
    lasting('isolate', { process: id }),
    lasting('degrade', {
      ...link,
      loss: v.exactOptional(probability),
      duplicate: v.exactOptional(probability),
      delay: v.exactOptional(delays),
    }),
    lasting('drop', { message: messages, copy: ordinal }),
    lasting('duplicate', { message: messages }),
    lasting('delay', { message: messages, by: milliseconds(1, MAX_DURATION), copy: ordinal }),
    lasting('pause', { process: id }),
    lasting('slow', { process: id, by: milliseconds(1, MAX_DURATION) }),
    lasting('crash', { process: id }),
    instant('restart', { process: id }),
    instant('wipe', { process: id }),
    instant('skew', { process: id, by: milliseconds(-MAX_SKEW, MAX_SKEW) }),
    lasting('drift', { process: id, ppm: integer(DRIFT_PPM.min, DRIFT_PPM.max) }),
    lasting('corrupt', { process: id, behaviour: name }),
    instant('trigger', {
      process: id,
      timer: name,
      nth: ordinal,
      label: v.exactOptional(text(1, MAX_WORDS_LENGTH)),
      dashed: v.exactOptional(v.boolean()),
    }),
    lasting('snooze', { process: id }),
    lasting('hold', {}),
    instant('deliver', { message: address, keep: v.exactOptional(v.boolean()) }),
    instant('lose', { message: address, keep: v.exactOptional(v.boolean()) }),
  ],
  ({ input }) =>
    typeof input === 'string'
      ? unknownWord(input, 'nothing one can do to a run', FAULT_KINDS)
      : 'is no fault: an object with `kind` and `at`',
);

const request = object({
  ...whenFields,
  from: v.exactOptional(time),
  until: v.exactOptional(time),
  every: v.exactOptional(milliseconds(1, MAX_DURATION)),
  client: id,
  via: v.exactOptional(id),
  op: name,
  key: v.exactOptional(text(1, MAX_KEY_LENGTH)),
  args: v.exactOptional(v.custom<Readonly<Record<string, unknown>>>(isRecord, 'is no object')),
  value: v.exactOptional(text(0, MAX_VALUE_LENGTH)),
  expected: v.exactOptional(v.nullable(text(0, MAX_VALUE_LENGTH))),
});

const network = object({
  delay: v.exactOptional(delays),
  loss: v.exactOptional(probability),
  duplicate: v.exactOptional(probability),
  tail: v.exactOptional(time),
  fifo: v.exactOptional(v.boolean()),
  transport: v.exactOptional(oneOf(TRANSPORTS)),
});

const model = object({
  timing: v.exactOptional(oneOf(TIMINGS)),
  gst: v.exactOptional(time),
  process: v.exactOptional(oneOf(PROCESS_MODELS)),
  service: v.exactOptional(time),
  serviceTimes: v.exactOptional(oneOf(INTERVALS)),
  queue: v.exactOptional(integer(1, MAX_QUEUE)),
  arrivals: v.exactOptional(oneOf(INTERVALS)),
});

const mark = object({
  kind: oneOf(MARK_KINDS),
  at: text(1, MAX_MARK_LENGTHS.query),
  on: v.exactOptional(text(1, MAX_MARK_LENGTHS.query)),
  view: v.exactOptional(name),
  text: v.exactOptional(text(1, MAX_MARK_LENGTHS.pen)),
});

const plot = object({
  measure: v.exactOptional(text(1, MAX_RULE_LENGTH)),
  beside: v.exactOptional(text(1, MAX_RULE_LENGTH)),
  seeds: v.exactOptional(integer(1, MAX_PLOT_SEEDS)),
  vary: v.exactOptional(v.record(text(1, MAX_RULE_LENGTH), list(text(0, MAX_LINK_BYTES), 1, MAX_PLOT_VARIANTS))),
});

/** Options and stable storage are validated later, against the protocol. */
const byName = v.custom<Readonly<Record<string, unknown>>>(isRecord, 'is no object');

const scenarioEntries = {
  version: v.literal(VERSION),
  protocol: name,
  processes: v.exactOptional(
    v.union(
      [integerAsWritten(1, MAX_PROCESSES), list(id, 1, MAX_PROCESSES)],
      'is neither a number of processes nor a list of their ids',
    ),
  ),
  clients: v.exactOptional(integer(0, MAX_CLIENTS)),
  seed: v.exactOptional(integer(0, MAX_SEED)),
  duration: v.exactOptional(milliseconds(1, MAX_DURATION)),
  title: v.exactOptional(text(0, MAX_TITLE_LENGTH)),
  notes: v.exactOptional(text(0, MAX_NOTES_LENGTH)),
  origin: v.exactOptional(text(1, MAX_TITLE_LENGTH)),
  names: v.exactOptional(byName),
  labels: v.exactOptional(v.literal('types', 'can only be "types"')),
  network: v.exactOptional(network),
  model: v.exactOptional(model),
  options: v.exactOptional(byName),
  initial: v.exactOptional(byName),
  workload: v.exactOptional(list(request, 0, MAX_REQUESTS)),
  faults: v.exactOptional(list(fault, 0, MAX_FAULTS)),
  flaws: v.exactOptional(list(name, 0, MAX_FLAWS)),
  rules: v.exactOptional(byName),
  goal: v.exactOptional(text(1, MAX_RULE_LENGTH)),
  marks: v.exactOptional(list(mark, 0, MAX_MARKS)),
  plot: v.exactOptional(plot),
  code: v.exactOptional(code),
};
export const scenarioSchema = object(scenarioEntries);
export const SCENARIO_KEYS: readonly string[] = Object.keys(scenarioEntries);

type DeepReadonly<Value> = { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> };

/** The JSON form as written, with times in ms. */
export type ScenarioJson = DeepReadonly<v.InferInput<typeof scenarioSchema>>;
/** The output of the schema: times are in µs, but nothing is checked against the protocol yet. */
export type CheckedJson = v.InferOutput<typeof scenarioSchema>;

/** An object that allows no other keys. */
function object<const Entries extends v.ObjectEntries>(entries: Entries) {
  const strict = v.strictObject(entries, keyMessage(Object.keys(entries)));
  // Valibot would accept an empty array as an object.
  return v.pipe(v.custom<v.InferInput<typeof strict>>(isRecord, 'is no object'), strict);
}

function lasting<const Kind extends FaultKind, const Entries extends v.ObjectEntries>(kind: Kind, entries: Entries) {
  return instant(kind, { until: v.exactOptional(time), ends: whenFields.when, ...entries });
}

function instant<const Kind extends FaultKind, const Entries extends v.ObjectEntries>(kind: Kind, entries: Entries) {
  const all = {
    kind: v.literal(kind),
    ...whenFields,
    ...entries,
    afterEvent: v.exactOptional(integer(0, MAX_MESSAGE_NUMBER)),
  };
  return v.strictObject(all, keyMessage(Object.keys(all)));
}

function list<const Item extends v.GenericSchema>(item: Item, min: number, max: number) {
  return v.pipe(
    v.array(item),
    v.check(
      (items) => items.length >= min && items.length <= max,
      ({ input }) =>
        `has ${input.length} entries; ${input.length < min ? `${min} are the fewest` : `${max} are the most`}`,
    ),
  );
}

function oneOf<const Choices extends readonly string[]>(choices: Choices) {
  return v.picklist(choices, ({ input }) => unknownWord(input, 'none of the choices', choices));
}

/** The message for a missing key, an unknown key, or a value that is not an object. */
function keyMessage(known: readonly string[]) {
  return ({ expected, input }: v.StrictObjectIssue): string => {
    // The lab writes `origin` and `labels` itself.
    if (expected === 'never')
      return unknownWord(
        input,
        'no key here',
        known.filter((key) => key !== 'origin' && key !== 'labels'),
      );
    return expected === 'Object' ? 'is no object' : 'is missing';
  };
}
