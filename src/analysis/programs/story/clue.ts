/** A clue: an event behind a wrong answer. A program's state is unknown, so it says only what the messages show. */
import { say, type Words } from '#say';
import { abridged } from '../../../core/base/words.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Telling } from '../../../core/sim/protocol/telling.ts';
import type { TestOperation } from '../workloads/workload.ts';
import type { Replayed } from './replayed.ts';
import { type Flight, NO_VALUE, type StoreCall } from './traffic.ts';

export type Clue = readonly [event: EventId, telling: Telling];

/** A run with a violation. */
export interface Evidence extends Replayed {
  readonly flights: readonly Flight[];
  readonly calls: readonly StoreCall[];
  readonly rejected: TestOperation;
}

const MAX_VALUE_LENGTH = 30;

/** `chain` is the number of messages to draw. */
export function clueAt(event: EventId, title: string, text: Words, chain: number): Clue {
  return [event, { text, title, focus: { chain, effects: false } }];
}

/** The answers that reached the operation's node while its client waited. */
export function callsDuring(
  { trace, calls }: Evidence,
  { node, invokeAt }: TestOperation,
  end: EventId,
): readonly StoreCall[] {
  return calls.filter(
    (one) => one.to === node && one.fate === 'arrived' && trace.at(one.send) >= invokeAt && one.end < end,
  );
}

export function staleAnswer(calls: readonly StoreCall[]): Clue | undefined {
  const lastOfKey = [...new Map(calls.map((one) => [one.from + one.key, one])).values()];
  const call = lastOfKey.findLast(({ shown, held }) => shown !== undefined && held !== undefined && shown !== held);
  if (call === undefined) return undefined;
  const { from, to, key, type, shown, held } = call;
  const answer =
    shown === NO_VALUE
      ? say`answers that it does not exist`
      : `${type === 'cas' ? 'confirms' : 'answers'} ${short(shown)}`;
  const text = say`${to} ${type === 'cas' ? 'checks' : 'reads'} key ${short(key)}. ${from} ${answer}, <fault>although it holds ${short(held)}</fault>.`;
  return clueAt(call.end, 'Stale answer', text, 2);
}

/** A write over a value that is newer than the writer's last read. `counts` chooses among the writes. */
export function blindWrite(
  { calls, trace }: Evidence,
  counts: (write: StoreCall, before: StoreCall) => boolean,
): readonly Clue[] {
  const reads = new Map<string, StoreCall>();
  const writes = new Map<string, StoreCall>();
  for (const call of calls) {
    const { from, to, key, type, written, held, fate } = call;
    const [read, before] = [reads.get(to + from + key), writes.get(from + key)];
    if (call.shown !== undefined) reads.set(to + from + key, call);
    if (written === undefined) continue;
    writes.set(from + key, call);
    if (
      type !== 'write' ||
      fate !== 'arrived' ||
      !read ||
      !before ||
      !held ||
      read.shown === held ||
      !counts(call, before)
    )
      continue;
    const seen = read.shown === NO_VALUE ? 'found no value' : say`gave ${short(read.shown)}`;
    const first = say`${before.to} sets key ${short(key)} of ${from} to ${short(held)}.`;
    const text = say`${to} <fault>writes ${short(written)} over ${short(held)}</fault> without a cas, although its last read of key ${short(key)} ${seen}.`;
    return [
      [trace.cause(before.send), { text: first, title: 'Value stored', focus: { chain: 1, effects: false } }],
      clueAt(trace.cause(call.send), 'Value overwritten', text, 1),
    ];
  }
  return [];
}

/** The operation succeeded, although every cas of some key was refused meanwhile. */
export function ignoredRefusal(during: readonly StoreCall[], { node, f }: TestOperation): Clue | undefined {
  const call = during.findLast(({ type, isRefused }) => type === 'cas' && isRefused);
  if (
    call === undefined ||
    during.some(({ key, type, isRefused }) => key === call.key && type !== 'read' && !isRefused)
  )
    return undefined;
  return clueAt(
    call.end,
    'cas refused',
    say`${call.from} refuses the cas of key ${short(call.key)}, and <fault>${node} confirms the ${f} anyway</fault>.`,
    2,
  );
}

export function isolation({ flights, rejected, answerOf, tape }: Evidence): Clue | undefined {
  const event = answerOf(rejected);
  if (tape.settings.nodeCount === 1 || flights.some(({ to, send }) => to === rejected.node && send < event))
    return undefined;
  const text = say`<fault>No other node or service</fault> has sent anything to ${rejected.node}.`;
  return clueAt(event, 'No messages', text, 1);
}

export function short(text = ''): string {
  return abridged(text, MAX_VALUE_LENGTH);
}
