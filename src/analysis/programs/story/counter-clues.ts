/** Why a counter's final read is wrong. */
import { say } from '#say';
import { count } from '../../../core/base/words.ts';
import {
  blindWrite,
  type Clue,
  callsDuring,
  clueAt,
  type Evidence,
  ignoredRefusal,
  isolation,
  short,
  staleAnswer,
} from './clue.ts';
import { captionAt, tellLoss } from './sentences.ts';

/** Each search reads all calls, and a node that ignores refusals does so from the start. */
const MAX_REFUSALS_SEARCHED = 20;

export function counterClues(run: Evidence): readonly Clue[] {
  const { rejected, history, calls, answerOf } = run;
  const adds = history.filter(({ f }) => f === 'add');
  const sum = adds.reduce((total, { status, value }) => total + (status === 'ok' ? Number(value) : 0), 0);
  // Where all adds are positive, a missed one cannot explain a value that is too high.
  if (Number(rejected.result) > sum && adds.every(({ value }) => Number(value) >= 0)) return [];
  const end = answerOf(rejected);
  const stale = staleAnswer(callsDuring(run, rejected, end)) ?? missedWrite(run, end);
  const isStored = calls.some(({ written }) => written === String(sum));
  const overwritten = isStored ? [] : blindWrite(run, (write, before) => write.to !== before.to);
  const stored = [...overwritten, isStored ? undefined : refusedAdd(run), stale].filter((clue) => clue !== undefined);
  return stored.length > 0 ? stored : [lostMessage(run) ?? isolation(run)].filter((clue) => clue !== undefined);
}

/** Another node changes a key after the reading node has last used it. */
function missedWrite({ calls, rejected: { node, invokeAt }, trace }: Evidence, end: number): Clue | undefined {
  const lastUse = new Map(
    calls.filter((one) => one.to === node && one.end < end).map((one) => [one.from + one.key, one.send]),
  );
  const write = calls.findLast(
    ({ from, key, send, written, held }) =>
      written !== undefined && written !== held && send > (lastUse.get(from + key) ?? end) && trace.at(send) < invokeAt,
  );
  if (write === undefined) return undefined;
  const fault = say`${node} does not read that key again`;
  const text = say`${write.to} sets key ${short(write.key)} of ${write.from} to ${short(write.written)}. <fault>${fault}</fault> before its final answer.`;
  return clueAt(trace.cause(write.send), 'Write not read', text, 1);
}

function refusedAdd(run: Evidence): Clue | undefined {
  const { calls, history, trace, answerOf } = run;
  for (const { to, end } of calls
    .filter(({ type, isRefused }) => type === 'cas' && isRefused)
    .slice(0, MAX_REFUSALS_SEARCHED)) {
    const add = history.findLast(({ node, invokeAt }) => node === to && invokeAt <= trace.at(end));
    const isConfirmed = add?.f === 'add' && add.status === 'ok' && add.value !== 0;
    const clue = isConfirmed ? ignoredRefusal(callsDuring(run, add, answerOf(add)), add) : undefined;
    if (clue !== undefined) return clue;
  }
  return undefined;
}

function lostMessage({ flights, rejected, trace, answerOf }: Evidence): Clue | undefined {
  const { node } = rejected;
  const end = answerOf(rejected);
  const inbound = flights.filter((one) => one.to === node && one.end < end);
  const losses = inbound.filter(({ fate }) => fate === 'lost');
  const last = losses.at(-1);
  if (last === undefined) return undefined;
  const telling = tellLoss(trace, last.end, `"${captionAt(trace, last.send)}"`);
  const isFollowed = inbound.some(
    ({ from, send, fate }) => from === last.from && send > last.send && fate === 'arrived',
  );
  const more = isFollowed
    ? say`${node} misses ${count(losses.length, 'message')} in all.`
    : say`Nothing more from ${last.from} reaches ${node} before its final read.`;
  return [last.end, { ...telling, text: say`${telling.text} ${more}` }];
}
