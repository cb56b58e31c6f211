/**
 * Checks Maelstrom's Kafka-style logs by the rules of `jepsen.tests.kafka`. Offsets may have gaps, and a message may
 * become visible late.
 */
import { count } from '../base/words.ts';
import { valueText } from './operation-clauses.ts';
import type { HistoryOperation } from './recorded-history.ts';
import { type HistoryVerdict, undecided, violatedBy } from './verdict.ts';

/** A successful send or poll shows a message at an offset. */
interface Sighting {
  readonly operation: HistoryOperation;
  readonly key: string;
  readonly offset: number;
  readonly message: string;
}

interface Anomaly {
  readonly key: string;
  readonly operations: readonly HistoryOperation[];
  readonly message: string;
}

/** Everything known about one key. */
interface Log {
  readonly sends: Map<string, HistoryOperation>;
  /** Without those that only repeat what an earlier poll showed: there can be millions. */
  readonly sightings: Sighting[];
  /** By offset: the last of `sightings` that is a poll's. */
  readonly polled: Map<number, Sighting>;
}

/** Clauses that say why a message may be in no poll although it is not lost. */
export interface Doubts {
  /** The last messages had no chance to be polled. */
  readonly unsettled?: string | undefined;
  /** The history lacks polls, which may have any message. */
  readonly missingPolls?: string | undefined;
}

/** `log` is the key of the log with the violation. */
export function checkKafka(
  operations: readonly HistoryOperation[],
  { unsettled, missingPolls = unrecordedPolls(operations) }: Doubts = {},
): HistoryVerdict & { readonly log?: string } {
  const doubt = missingPolls ?? unsettled;
  const logs = logsOf(operations);
  const sends = operations.filter(({ op }) => op === 'send');
  if (logs.reduce((sum, log) => sum + log.sends.size, 0) < sends.length)
    return undecided('a message is sent to one key twice, so a poll does not tell which send it saw');
  const inAnyLog = (find: (log: Log) => Anomaly | undefined): Anomaly | undefined => logs.map(find).find(Boolean);
  const unseen = logs.flatMap(unpolled);
  const anomaly =
    inAnyLog(contradiction) ??
    inAnyLog(unsentMessage) ??
    clientDisorder(operations, logs) ??
    (missingPolls === undefined ? inAnyLog(lostWrite) : undefined) ??
    (doubt === undefined ? unseenWrite(operations, unseen) : undefined);
  if (anomaly !== undefined) {
    const conflict = [...new Set(anomaly.operations)].map((operation) => operations.indexOf(operation));
    return { ...violatedBy(conflict, anomaly.message), log: anomaly.key };
  }
  if (unseen.length > 0)
    return undecided(
      `no poll returned ${count(unseen.length, 'acknowledged message')}, but ${doubt ?? 'no final poll was answered'}`,
    );
  const sent = sends.filter(({ status }) => status === 'ok').length;
  if (sent === 0) return undecided('no send is known to have succeeded');
  const message = `Consistent logs: ${count(sent, 'acknowledged message')} in ${count(logs.length, 'log')}. Each has an offset of its own and was polled.`;
  return { verdict: 'holds', order: [], message };
}

/** A clause, if polls succeeded whose answers the history does not have. */
export function unrecordedPolls(operations: readonly HistoryOperation[]): string | undefined {
  const { length } = operations.filter(isUnrecorded);
  return length === 0 ? undefined : `the answer is not recorded for ${count(length, 'poll')}`;
}

function isUnrecorded({ op, status, polled }: HistoryOperation): boolean {
  return op === 'poll' && status === 'ok' && polled === undefined;
}

function logsOf(operations: readonly HistoryOperation[]): readonly Log[] {
  const logs = new Map<string, Log>();
  const logOf = (key: string): Log => {
    const log: Log = logs.get(key) ?? { sends: new Map(), sightings: [], polled: new Map() };
    logs.set(key, log);
    return log;
  };
  for (const operation of operations) {
    if (operation.op === 'send') logOf(operation.key).sends.set(operation.value ?? '', operation);
    for (const sighting of sightingsOf(operation)) addSighting(logOf(sighting.key), sighting);
  }
  return [...logs.values()];
}

function addSighting({ sightings, polled }: Log, sighting: Sighting): void {
  const { operation, offset, message } = sighting;
  if (operation.op === 'poll') {
    const known = polled.get(offset);
    if (known?.message === message && (known.operation.return ?? 0) <= (operation.return ?? 0)) return;
    polled.set(offset, sighting);
  }
  sightings.push(sighting);
}

function sightingsOf(operation: HistoryOperation): readonly Sighting[] {
  const { op, status, value = '', result, polled = [] } = operation;
  if (status !== 'ok') return [];
  if (op === 'send') return [{ operation, key: operation.key, offset: Number(result), message: value }];
  return polled.flatMap(([key, entries]) => entries.map(([offset, message]) => ({ operation, key, offset, message })));
}

function contradiction({ sightings }: Log): Anomaly | undefined {
  const byOffset = new Map<number, Sighting>();
  const byMessage = new Map<string, Sighting>();
  for (const sighting of sightings) {
    const first = byOffset.get(sighting.offset) ?? byMessage.get(sighting.message) ?? sighting;
    if (first.message !== sighting.message) return pair('Two messages at one offset', first, 'but', sighting);
    if (first.offset !== sighting.offset) return pair('Duplicate message', first, 'but', sighting);
    byOffset.set(first.offset, first);
    byMessage.set(first.message, first);
  }
  return undefined;
}

function unsentMessage({ sends, sightings }: Log): Anomaly | undefined {
  for (const sighting of sightings) {
    const { operation, key } = sighting;
    const send = sends.get(sighting.message);
    if (send === undefined || send.invoke > (operation.return ?? send.invoke))
      return { key, operations: [operation], message: `${head('Unsent message', sighting)}, but nobody had sent it.` };
    if (send.status === 'fail')
      return {
        key,
        operations: [send, operation],
        message: `${head('Aborted read', sighting)}, although ${send.client} was told that its send failed.`,
      };
  }
  return undefined;
}

/** While a key stays assigned to a client, its polls go through the log one by one, and its sends go forwards. */
function clientDisorder(operations: readonly HistoryOperation[], logs: readonly Log[]): Anomaly | undefined {
  const successors = new Map(logs.map((log) => [log.sightings[0]?.key, successorsIn(log)]));
  const clients = new Map<string, Record<'send' | 'poll', Map<string, Sighting>>>();
  for (const operation of operations) {
    const { op, client, status, assigned, polled = [], final } = operation;
    const latest = clients.get(client) ?? { send: new Map<string, Sighting>(), poll: new Map<string, Sighting>() };
    clients.set(client, latest);
    if (op !== 'send' && op !== 'poll') {
      if (status === 'fail') continue;
      const kept = new Set(final ? [] : assigned);
      for (const byKey of [latest.send, latest.poll])
        for (const key of byKey.keys()) if (!kept.has(key)) byKey.delete(key);
      continue;
    }
    if (isUnrecorded(operation)) latest.poll.clear();
    // Jepsen does not compare polls across an empty list for the key.
    for (const [key, entries] of polled) if (entries.length === 0) latest.poll.delete(key);
    for (const sighting of sightingsOf(operation)) {
      const before = latest[op].get(sighting.key);
      latest[op].set(sighting.key, sighting);
      const anomaly = before && disorder(before, sighting, successors.get(sighting.key)?.get(before.offset));
      if (anomaly !== undefined) return anomaly;
    }
  }
  return undefined;
}

/** For each offset, the first sighting of the next higher one. */
function successorsIn({ sightings }: Log): ReadonlyMap<number, Sighting | undefined> {
  const firsts = new Map(sightings.toReversed().map((sighting) => [sighting.offset, sighting]));
  const sorted = [...firsts.values()].sort((a, b) => a.offset - b.offset);
  return new Map(sorted.map(({ offset }, index) => [offset, sorted[index + 1]]));
}

function disorder(before: Sighting, after: Sighting, successor: Sighting | undefined): Anomaly | undefined {
  const isPoll = after.operation.op === 'poll';
  if (after.offset <= before.offset)
    return pair(isPoll ? 'Poll goes back' : 'Send goes back', before, 'and then', after);
  if (!isPoll || successor === undefined || successor.offset === after.offset) return undefined;
  return {
    key: after.key,
    operations: [successor.operation, before.operation, after.operation],
    message: `${head('Poll skips a message', before)} and then offset ${after.offset}, but ${clause(successor)}.`,
  };
}

function unpolled({ sightings, polled }: Log): readonly Sighting[] {
  return sightings.filter(({ offset }) => !polled.has(offset));
}

function lostWrite(log: Log): Anomaly | undefined {
  const [lost] = unpolled(log).toSorted((a, b) => a.offset - b.offset);
  if (lost === undefined) return undefined;
  const later = log.sightings.findLast(({ operation, offset }) => operation.op === 'poll' && offset > lost.offset);
  return later && pair('Lost write', lost, 'and no poll returns it, although', later);
}

/** A poll is final for the keys that its client was assigned after the last send began. */
function unseenWrite(operations: readonly HistoryOperation[], unseen: readonly Sighting[]): Anomaly | undefined {
  const ending = operations.slice(operations.findLastIndex(({ op }) => op === 'send') + 1);
  const unseenIn = new Map(unseen.toReversed().map((sighting) => [sighting.key, sighting]));
  const lastPolls = new Map<string, HistoryOperation>();
  for (const operation of ending.filter(({ status }) => status === 'ok').reverse()) {
    const { op, client, assigned = [] } = operation;
    const poll = lastPolls.get(client);
    if (op === 'poll') lastPolls.set(client, poll ?? operation);
    else lastPolls.delete(client);
    const missed = assigned.map((key) => unseenIn.get(key)).find(Boolean);
    if (poll !== undefined && missed !== undefined)
      return {
        key: missed.key,
        operations: [missed.operation, poll],
        message: `${head('Unseen write', missed)}, but not even ${client}’s final poll returns it. The polls miss ${count(unseen.length, 'acknowledged message')}.`,
      };
  }
  return undefined;
}

function pair(name: string, first: Sighting, conjunction: string, second: Sighting): Anomaly {
  return {
    key: first.key,
    operations: [first.operation, second.operation],
    message: `${head(name, first)}, ${conjunction} ${clause(second)}.`,
  };
}

function head(name: string, sighting: Sighting): string {
  return `${name} in log ${valueText(sighting.key)}: ${clause(sighting)}`;
}

function clause({ operation: { client, op }, offset, message }: Sighting): string {
  return op === 'send'
    ? `${client}’s message ${valueText(message)} gets offset ${offset}`
    : `${client} polls message ${valueText(message)} at offset ${offset}`;
}
