/** Our lessons: the files `lessons/NAME.lesson` beside a protocol's runs. */

import { present } from '../../core/base/assert.ts';
import { valueOrThrow } from '../../core/base/result.ts';
import type { Lesson } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';

export interface OurLesson {
  /** `raft/electing-a-leader`: the protocol and the file. */
  readonly name: string;
  readonly protocol: string;
  readonly lesson: Lesson;
}

/** The path through all of them: each builds on those before. */
const PATH = [
  'raft/electing-a-leader',
  'raft/what-a-majority-keeps',
  'timeouts/one-picture',
  'ping-heartbeat/silence',
  'links/from-datagrams-to-streams',
  'rpc/asked-twice',
  'process-models/what-survives-a-crash',
  'lamport/one-counter',
  'smr/same-log-same-state',
  'vector/component-by-component',
  'broadcast/reply-before-question',
  'snapshot/counting-moving-money',
  'raft/links-and-clocks',
  'raft/what-a-read-may-show',
  'drift-skew/how-sure-is-a-clock',
  'monotonic/two-clocks',
  'ntp/four-timestamps',
  'lww/which-write-was-last',
  'quorum/two-sets-that-overlap',
  'mutex/whose-turn',
  'lease/who-holds-it',
  'fencing/thirty-three-after-thirty-four',
  'kafka/in-sync-replicas',
  'isolation/two-doctors',
  'two-phase-commit/all-or-nothing',
  'two-phase-commit/where-does-it-break',
  'saga/undoing-instead-of-locking',
  'primary-backup/what-an-ok-is-worth',
  'crdt/merging-without-conflict',
  'chain/a-chain-that-mends',
  'chain/what-a-chain-costs',
  'gossip/how-a-rumor-spreads',
  'swim/suspected-but-alive',
  'consistent-hashing/few-keys-move',
  'retry-storm/storm',
  'load-balancer/circuit-breakers',
  'cache/old-values',
  'mapreduce/run-it-again',
  'gfs/at-least-once',
  'zookeeper/a-queue-for-a-lock',
  'timing-models/what-a-timeout-means',
  'three-phase-commit/deciding-without-the-coordinator',
  'election/highest-wins',
  'accidental-corruption/cheap-tests',
  'tcp-connection/cost-of-a-connection',
  'tcp-reliability/finding-a-loss',
  'tcp-flow/closed-window',
  'tcp-congestion/saw-tooth',
  'udp-game/late-or-lost',
  'head-of-line-blocking/head-of-line',
  'dns/seen-late',
  'raft/why-this-rule',
  'raft/figure-8',
  'raft/changing-the-cluster',
  'consensus/one-value',
  'multi-paxos/one-log-many-slots',
  'byzantine-generals/three-are-too-few',
  'pbft/when-the-primary-lies',
  'nakamoto/longest-chain',
  'quorum-membership/am-i-dead',
  'phi-accrual/a-level',
  'truetime/waiting-out-uncertainty',
  'spanner/audit-without-locks',
  'quorum/when-replicas-differ',
  'dvv/siblings',
  'crdt/sending-operations',
  'craq/clean-and-dirty',
  'chord/halving-the-distance',
];

const files: Readonly<Record<string, string>> = import.meta.glob('../../protocols/*/lessons/**/*.lesson', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** In the order of the path; what it does not name comes last. */
export const ourLessons: readonly OurLesson[] = Object.entries(files)
  .map(([file, text]) => read(file, text))
  .sort((a, b) => placeOf(a.name) - placeOf(b.name));

/** The lesson after this one on the path; undefined: it was the last, or is none of ours. */
export function lessonAfter(name: string): OurLesson | undefined {
  const place = ourLessons.findIndex((one) => one.name === name);
  return place < 0 ? undefined : ourLessons[place + 1];
}

/** `raft/lessons/figure-8.lesson`; in folders of several protocols `tcp/lessons/tcp-flow/closed-window.lesson`. */
function read(file: string, text: string): OurLesson {
  const [, folder, own, id] = present(/([^/]+)\/lessons\/(?:([^/]+)\/)?([^/]+)\.lesson$/.exec(file), file);
  const protocol = own ?? folder ?? '';
  let lesson: Lesson | undefined;
  return {
    name: `${protocol}/${id}`,
    protocol,
    // To open one lesson, the page need not parse them all.
    get lesson() {
      lesson ??= valueOrThrow(parseLesson(text), file);
      return lesson;
    },
  };
}

function placeOf(name: string): number {
  const place = PATH.indexOf(name);
  return place < 0 ? PATH.length : place;
}
