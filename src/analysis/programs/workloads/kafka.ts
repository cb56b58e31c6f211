/**
 * The kafka workload. Its tasks are `send` with `[key, message]`, `poll`, `assign` with keys, and `crash`, which makes a
 * client forget its offsets. The final polls begin with `rewind`, which assigns keys at offset 0.
 */
import { keptIn } from '../../../core/base/memoize.ts';
import { own } from '../../../core/base/own.ts';
import { checkKafka, type Doubts } from '../../../core/check/kafka.ts';
import type { HistoryOperation, PolledLog } from '../../../core/check/recorded-history.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { canonicalText } from '../exact-json.ts';
import { exchange, fieldsOf, INTEGER, isListOf, isObjectOf, itemsOf, type Shape, succeeded } from './answers.ts';
import { findingOf, recorded } from './checking.ts';
import { keyPool } from './key-pool.ts';
import type {
  Body,
  Finding,
  Memory,
  Move,
  Random,
  Task,
  TestOperation,
  Workload,
  WorkloadSettings,
} from './workload.ts';

const MESSAGES: Shape = {
  text: 'an object with a list of [offset, message] for each key',
  fits: (logs) => isObjectOf(logs, (log) => isListOf(log, isEntry)),
};
const OFFSETS: Shape = {
  text: 'an object with an integer for each key',
  fits: (offsets) => isObjectOf(offsets, (offset) => offset === null || INTEGER.fits(offset)),
};

const SECONDS_PER_CRASH = 30;
/** Every third assignment includes the keys of this many latest sends, so that polls have something to find. */
const RECENT_SENDS = 16;
/** In µs. Maelstrom waits 200 ms on average, so a node gets at least as many polls with messages here. */
const FINAL_POLL_DELAY = { afterMessages: 100_000, afterNone: 1_000_000 };

export const kafka: Workload = {
  load,
  // A final poll can take a round trip to lin-kv for each of 10,000 messages.
  finalTimeout: 30_000_000,
  move({ f, value }, answers, memory) {
    if (f === 'crash') return succeeded(null, {});
    if (f === 'rewind') return succeeded(null, Object.fromEntries(itemsOf(value).map((key) => [key, 0])));
    if (f === 'assign') return assign(itemsOf(value).map(String), answers, memory);
    if (f === 'poll') return poll(answers, memory);
    const [key = null, msg = null] = itemsOf(value);
    return exchange({ type: 'send', key, msg }, answers[0], memory, ['offset', INTEGER]);
  },
  // The value of a final poll is the number of messages that its client still waits for.
  finalTask(previous, started) {
    const keys = started.filter(({ f }) => f === 'send').map(({ value }) => itemsOf(value)[0] ?? null);
    if (previous === undefined) return { task: { f: 'rewind', value: [...new Set(keys)] }, delay: 0 };
    if (previous.f === 'rewind') return { task: { f: 'poll', value: keys.length }, delay: 0 };
    const received = fieldsOf(previous.result).reduce((sum, [, log]) => sum + itemsOf(log).length, 0);
    const awaited = Number(previous.value) - received;
    const delay = received > 0 ? FINAL_POLL_DELAY.afterMessages : FINAL_POLL_DELAY.afterNone;
    return awaited > 0 ? { task: { f: 'poll', value: awaited }, delay } : undefined;
  },
  check: (history) => check(history, {}),
  checkBeginning: (history) => check(history, { missingPolls: 'the test has not ended' }),
};

function check(history: readonly TestOperation[], doubts: Doubts): Finding {
  // Many polls get the same entries, and share one copy of them.
  const copies = new Map<string, PolledLog>();
  const copyOf = ([key, log]: readonly [string, Json]): PolledLog =>
    keptIn(copies, JSON.stringify([key, log]), () => polledLog(key, log));
  const found = checkKafka(
    history.map((one) => operationOf(one, copyOf)),
    doubts,
  );
  return { ...findingOf(found), log: found.log };
}

function load(settings: WorkloadSettings, random: Random): () => Task {
  const pool = keyPool(settings, random);
  const crashShare = Math.min(0.1, settings.concurrency / (SECONDS_PER_CRASH * settings.rate));
  const sent: string[] = [];
  return () => {
    if (random() < crashShare) return { f: 'crash', value: null };
    if (random() < 1 / 8) {
      const recent = random() < 1 / 3 ? sent.slice(-RECENT_SENDS) : [];
      return { f: 'assign', value: [...new Set([String(pool.key()), ...recent])] };
    }
    if (random() < 0.5) return { f: 'poll', value: null };
    const [key, message] = pool.write();
    sent.push(String(key));
    return { f: 'send', value: [String(key), message] };
  };
}

/** A client's own offset wins over the committed one. Some nodes answer −1 where nothing is committed. */
function assign(keys: readonly string[], [answer]: readonly Body[], memory: Memory): Move {
  const listed = exchange({ type: 'list_committed_offsets', keys }, answer, memory, ['offsets', OFFSETS]);
  if (listed.kind !== 'done' || listed.status !== 'ok') return listed;
  const committed = new Map(fieldsOf(listed.result));
  const offsets = keys.map((key) => [key, own(memory, key) ?? Math.max(0, Number(committed.get(key) ?? 0))]);
  return { ...listed, memory: Object.fromEntries(offsets) };
}

/** Polls, then commits the highest offsets received. The client moves on only if both succeed. */
function poll([pollAnswer, commitAnswer]: readonly Body[], memory: Memory): Move {
  const polled = exchange({ type: 'poll', offsets: memory }, pollAnswer, memory, ['msgs', MESSAGES]);
  if (polled.kind !== 'done' || polled.status !== 'ok') return polled;
  const highest = fieldsOf(polled.result)
    .filter(([, log]) => itemsOf(log).length > 0)
    .map(
      ([key, log]) => [key, itemsOf(log).reduce((max: number, entry) => Math.max(max, offsetOf(entry)), 0)] as const,
    );
  if (highest.length === 0) return polled;
  const commit = exchange({ type: 'commit_offsets', offsets: Object.fromEntries(highest) }, commitAnswer, memory);
  if (commit.kind !== 'done') return commit;
  if (commit.status !== 'ok') return { ...commit, error: `${commit.error} (in commit_offsets)` };
  const next = highest.map(([key, offset]) => [key, Math.max(offset + 1, own(memory, key) ?? 0)]);
  return { ...polled, memory: { ...memory, ...Object.fromEntries(next) } };
}

function operationOf(one: TestOperation, copyOf: (field: readonly [string, Json]) => PolledLog): HistoryOperation {
  const { f, value, result } = one;
  if (f === 'crash') return recorded(one, { op: f });
  if (f === 'poll') return recorded(one, { op: f, polled: fieldsOf(result).map(copyOf) });
  if (f !== 'send') return recorded(one, { op: 'assign', assigned: itemsOf(value).map(String) });
  const [key, message] = itemsOf(value);
  return recorded(one, { op: f, key: String(key), value: String(message), result });
}

function polledLog(key: string, log: Json): PolledLog {
  return [key, itemsOf(log).map((entry) => [offsetOf(entry), canonicalText(itemsOf(entry)[1] ?? null)])];
}

function isEntry(entry: Json): boolean {
  return itemsOf(entry).length === 2 && Number.isSafeInteger(itemsOf(entry)[0]);
}

function offsetOf(entry: Json): number {
  return Number(itemsOf(entry)[0]);
}
