/** The challenges of Gossip Glomers. A test compares docs/gossip-glomers.md with this table. */
import { readCommand } from './read-command.ts';
import type { TestSettings } from './settings.ts';
import type { Judgement, WorkloadName } from './workloads/workload.ts';

export interface Challenge {
  readonly id: string;
  readonly title: string;
  readonly workload: WorkloadName;
  readonly flags: string;
  readonly thresholds?: Thresholds | undefined;
}

/** Exclusive upper bounds: messages per operation, and stable latencies in ms. */
export interface Thresholds {
  readonly messages: number;
  readonly median: number;
  readonly max: number;
}

const PARTITION = '--nemesis partition';
const LIGHT = '--time-limit 20 --rate 10';
const SLOW = '--time-limit 20 --rate 100 --latency 100';
const HEAVY = '--concurrency 2n --time-limit 20 --rate 1000';
const UNCOMMITTED = `${HEAVY} --consistency-models read-uncommitted --availability total`;
const COMMITTED = `${HEAVY} --consistency-models read-committed --availability total`;

export const CHALLENGES: readonly Challenge[] = [
  challenge('1', 'Echo', 'echo', 1, '--time-limit 10'),
  challenge('2', 'Unique ids', 'unique-ids', 3, `--time-limit 30 --rate 1000 --availability total ${PARTITION}`),
  challenge('3a', 'Single-node broadcast', 'broadcast', 1, LIGHT),
  challenge('3b', 'Multi-node broadcast', 'broadcast', 5, LIGHT),
  challenge('3c', 'Fault-tolerant broadcast', 'broadcast', 5, `${LIGHT} ${PARTITION}`),
  challenge('3d', 'Efficient broadcast, part 1', 'broadcast', 25, SLOW, { messages: 30, median: 400, max: 600 }),
  challenge('3e', 'Efficient broadcast, part 2', 'broadcast', 25, SLOW, { messages: 20, median: 1000, max: 2000 }),
  challenge('4', 'Grow-only counter', 'g-counter', 3, `--time-limit 20 --rate 100 ${PARTITION}`),
  challenge('5a', 'Single-node log', 'kafka', 1, HEAVY),
  challenge('5b', 'Multi-node log', 'kafka', 2, HEAVY),
  challenge('5c', 'Efficient log', 'kafka', 2, HEAVY),
  challenge('6a', 'Single-node transactions', 'txn-rw-register', 1, UNCOMMITTED),
  challenge('6b', 'Read uncommitted', 'txn-rw-register', 2, `${UNCOMMITTED} ${PARTITION}`),
  challenge('6c', 'Read committed', 'txn-rw-register', 2, `${COMMITTED} ${PARTITION}`),
];

export function commandOf({ workload, flags }: Challenge): string {
  return `lightcone test -w ${workload} --bin . ${flags}`;
}

export function flagsOf({ workload, flags }: Challenge): string {
  return `-w ${workload} ${flags}`;
}

/** The challenges with these settings. Solutions may choose their topology, so it does not count; nor does the seed. */
export function challengesWith(settings: TestSettings): readonly Challenge[] {
  const keyOf = ({ seed: _, hard: __, topology: ___, ...rest }: TestSettings) =>
    Object.entries(rest)
      .filter(([, value]) => value !== null && value !== undefined)
      .sort()
      .join();
  return CHALLENGES.filter((one) => {
    const read = readCommand(flagsOf(one));
    return read.ok && keyOf(read.value.settings) === keyOf(settings);
  });
}

export function meets({ verdict, messagesPerOperation, stableLatencies }: Judgement, bounds: Thresholds): boolean {
  if (verdict !== 'holds' || stableLatencies === undefined) return false;
  return (
    messagesPerOperation < bounds.messages && stableLatencies.median < bounds.median && stableLatencies.max < bounds.max
  );
}

/** Guesses from a file's name, such as `3b.wasm` or `maelstrom-broadcast.wasm`. */
export function challengeNamed(name: string): Challenge | undefined {
  const hints = { 1: /echo/i, 2: /unique/i, '3c': /broadcast/i, 4: /counter/i, '5b': /kafka/i, '6b': /txn/i };
  const id = /[356][a-e](?![a-z\d])/.exec(name)?.[0] ?? Object.entries(hints).find(([, hint]) => hint.test(name))?.[0];
  return CHALLENGES.find((one) => one.id === id);
}

function challenge(
  id: string,
  title: string,
  workload: WorkloadName,
  nodes: number,
  flags: string,
  thresholds?: Thresholds,
): Challenge {
  return { id, title, workload, flags: `--node-count ${nodes} ${flags}`, thresholds };
}
