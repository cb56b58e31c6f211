/** Why a log gives one offset twice, or a poll lacks a message. */
import { say } from '#say';
import type { Json } from '../../../core/model/scenario.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import { canonicalText } from '../exact-json.ts';
import { itemsOf } from '../workloads/answers.ts';
import { entriesOf } from '../workloads/operation-text.ts';
import type { TestOperation } from '../workloads/workload.ts';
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
import { visitNumbers } from './element.ts';
import { captionAt, tellLoss } from './sentences.ts';
import { NO_VALUE, type StoreCall } from './traffic.ts';

export function logClues(run: Evidence, log: string): readonly Clue[] {
  const { judgement, history, rejected, answerOf } = run;
  const witnesses = judgement.operations.flatMap((index) => history[index] ?? []);
  // A key of the store that has numbers in its name, but not the log's, belongs to another log.
  const during = (one: TestOperation): readonly StoreCall[] =>
    callsDuring(run, one, answerOf(one)).filter(({ key }) => key.match(/\d+/g)?.includes(log) ?? true);
  const sends = witnesses.filter(({ f, status }) => f === 'send' && status === 'ok');
  const ofSends = new Set(sends.flatMap(during));
  const overwritten = blindWrite(run, (write, before) => ofSends.has(write) || ofSends.has(before));
  if (overwritten.length > 0) return overwritten;
  const missed = sends.find(({ result }) => !entriesOf(rejected, log).some((entry) => itemsOf(entry)[0] === result));
  const clue =
    sends.map((send) => ignoredRefusal(during(send), send)).find(Boolean) ??
    staleAnswer(during(rejected)) ??
    isolation(run) ??
    (missed && missed !== rejected
      ? (notStored(during(rejected), missed, log) ?? notArrived(run, missed, log))
      : undefined);
  return clue === undefined ? [] : [clue];
}

/** The node looked for the message under a key that names its log and its offset. */
function notStored(calls: readonly StoreCall[], { result }: TestOperation, log: string): Clue | undefined {
  const call = calls.find(({ key, shown }) => shown === NO_VALUE && key.match(/\d+/g)?.join() === `${log},${result}`);
  return (
    call &&
    clueAt(
      call.end,
      'Not stored',
      say`${call.to} reads key ${short(call.key)}, but ${call.from} <fault>has no value for it yet</fault>.`,
      2,
    )
  );
}

/** The message had not reached the node of the rejected operation when that answered. */
function notArrived(
  { trace, flights, rejected, answerOf }: Evidence,
  send: TestOperation,
  log: string,
): Clue | undefined {
  const message = itemsOf(send.value)[1] ?? null;
  const name = say`message ${canonicalText(message)} (offset ${send.result})`;
  const answer = answerOf(rejected);
  const carriers = flights.filter(
    ({ from, to, send: event }) =>
      from === send.node &&
      to === rejected.node &&
      trace.at(event) >= send.invokeAt &&
      event < answer &&
      hasNumbers(payloadOf(trace, event), [Number(log), message, send.result]),
  );
  const [first] = carriers;
  if (carriers.some(({ fate, end }) => fate === 'arrived' && end < answer)) return undefined;
  if (first?.fate === 'lost' && first.end < answer) return [first.end, tellLoss(trace, first.end, name)];
  if (first !== undefined) {
    const text = say`The "${captionAt(trace, first.send)}" from ${first.from} with ${name} <fault>has not reached ${first.to}</fault>.`;
    return [answer, { text, focus: { sends: [first.send] } }];
  }
  return answerOf(send) > answer
    ? clueAt(answer, 'Send unfinished', say`${send.node} <fault>has not finished</fault> the send of ${name}.`, 1)
    : undefined;
}

/** A number that is wanted twice must be there twice. */
function hasNumbers(body: Json, wanted: readonly Json[]): boolean {
  const missing = [...wanted];
  visitNumbers(body, '', (number) => {
    if (missing.includes(number)) missing.splice(missing.indexOf(number), 1);
  });
  return missing.length === 0;
}
