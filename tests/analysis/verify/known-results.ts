/** Settings in which a rule that is left out shows, and in which the right algorithm holds (docs/dev/known-results.md). */
import type { Limits } from '../../../src/analysis/verify/search.ts';

export interface KnownResult {
  readonly lines: readonly string[];
  readonly limits: Partial<Limits>;
  readonly flaw: string;
  /** The claim that breaks first. */
  readonly breaks: string;
}

const PAXOS = ['consensus processes=P1,P2,A1,A2,A3 clients=2', '@0s C1 write x=a', '@0s C2 write x=b'];
const COMMIT = ['two-phase-commit processes=3 clients=1', '@0s C1 write x=a'];
const THREE_PHASES = ['three-phase-commit processes=3 clients=1', 'model process=crash-stop', '@0s C1 write x=a'];
const SAGA = ['saga', '@0s C1 order item=lamp'];
const FAILOVER = ['primary-backup processes=4 clients=1', '@0s C1 write x=a'];
const RAFT = ['raft processes=3 clients=1', '@0s C1 write x=a'];
const READ = ['raft processes=2 clients=1', '@0s C1 write x=a', '@0s C1 read x'];
const QUORUM = ['quorum', 'set singleWriter=true writeBack=true', '@0s C1 write x=a'];
const KAFKA = ['kafka processes=3 clients=1', '@0s C1 write x=a'];
const BANK = [
  'snapshot',
  'network fifo=true',
  'set randomPayments=false',
  '@0s trigger S1 timer=snapshot',
  '@0s trigger S1 timer=payS2',
];
const CART = ['@0s C1 add element=x', '@0s C1 remove element=x', '@0s C2 add element=y'];

export const KNOWN_RESULTS: readonly KnownResult[] = [
  {
    lines: ['raft processes=3 clients=0'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'forget-vote',
    breaks: 'one-vote-a-term',
  },
  { lines: RAFT, limits: { timeouts: 2 }, flaw: 'no-up-to-date-check', breaks: 'leader-completeness' },
  {
    lines: [...RAFT, 'initial S1 term=2 log=1,1,2', 'initial S2 term=2 log=1,1,2', 'initial S3 term=1 log=1,1,1'],
    limits: { timeouts: 1 },
    flaw: 'no-consistency-check',
    breaks: 'log-matching',
  },
  { lines: RAFT, limits: { timeouts: 2 }, flaw: 'leader-drops-entries', breaks: 'leader-append-only' },
  { lines: RAFT, limits: { timeouts: 1 }, flaw: 'commit-without-majority', breaks: 'committed-on-majority' },
  {
    lines: [
      'raft processes=3 clients=0',
      'initial S1 term=3 log=1,2',
      'initial S2 term=3 log=1',
      'initial S3 term=4 log=1,3',
    ],
    limits: { timeouts: 2 },
    flaw: 'commit-old-terms',
    breaks: 'leader-completeness',
  },
  { lines: READ, limits: { timeouts: 2 }, flaw: 'leader-reads-locally', breaks: 'linearizable' },
  {
    lines: [...READ, 'set reads=pinned-follower'],
    limits: { timeouts: 1 },
    flaw: 'forget-session',
    breaks: 'reads-in-order',
  },
  {
    // Two acceptors are enough to show it, and few enough to look at every state with a crash.
    lines: ['consensus processes=P1,P2,A1,A2 clients=2', '@0s C1 write x=a', '@0s C2 write x=b'],
    limits: { crashes: 1 },
    flaw: 'forget-promise',
    breaks: 'promise-kept',
  },
  { lines: PAXOS, limits: {}, flaw: 'ignore-accepted', breaks: 'chosen-for-good' },
  { lines: PAXOS, limits: {}, flaw: 'minority-quorum', breaks: 'chosen-for-good' },
  { lines: PAXOS, limits: {}, flaw: 'invent-value', breaks: 'validity' },
  {
    lines: ['multi-paxos processes=2 clients=1', '@0s C1 append x=a', '@0s C1 read x'],
    limits: { timeouts: 2 },
    flaw: 'no-sessions',
    breaks: 'linearizable',
  },
  {
    lines: ['pbft processes=2 clients=2', '@0s C1 write x=a', '@0s C2 write x=b'],
    limits: { timeouts: 1 },
    flaw: 'small-quorums',
    breaks: 'agreement',
  },
  { lines: FAILOVER, limits: { timeouts: 1 }, flaw: 'no-fencing', breaks: 'acknowledged-survives' },
  { lines: FAILOVER, limits: { timeouts: 1 }, flaw: 'promote-behind', breaks: 'acknowledged-survives' },
  {
    lines: ['primary-backup processes=3 clients=0'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'forget-epoch',
    breaks: 'one-primary-an-epoch',
  },
  {
    lines: [...FAILOVER, '@0s C1 read x', 'set reads=sync'],
    limits: {},
    flaw: 'read-without-waiting',
    breaks: 'reads-in-order',
  },
  { lines: COMMIT, limits: { timeouts: 1, crashes: 1 }, flaw: 'forget-vote', breaks: 'atomicity' },
  { lines: COMMIT, limits: { timeouts: 1, crashes: 1 }, flaw: 'forget-decision', breaks: 'atomicity' },
  { lines: COMMIT, limits: { timeouts: 1 }, flaw: 'guess-when-in-doubt', breaks: 'atomicity' },
  { lines: [...COMMIT, 'set S2 vote=no'], limits: {}, flaw: 'ignore-a-no', breaks: 'atomicity' },
  { lines: THREE_PHASES, limits: { timeouts: 2, crashes: 1 }, flaw: 'decide-alone', breaks: 'atomicity' },
  { lines: THREE_PHASES, limits: { timeouts: 3, crashes: 2 }, flaw: 'skip-precommit', breaks: 'atomicity' },
  {
    lines: [...THREE_PHASES, 'set S2 vote=no'],
    limits: { timeouts: 1 },
    flaw: 'ignore-a-no',
    breaks: 'commit-needs-all',
  },
  { lines: SAGA, limits: { timeouts: 4, crashes: 1 }, flaw: 'compensation-not-idempotent', breaks: 'at-most-once' },
  { lines: SAGA, limits: { timeouts: 4, crashes: 1 }, flaw: 'no-compensation', breaks: 'all-or-nothing' },
  { lines: [...QUORUM, '@0s C2 read x', '@0s C2 read x'], limits: {}, flaw: 'no-write-back', breaks: 'linearizable' },
  {
    lines: [...QUORUM, '@0s C1 write x=b', '@0s C1 read x'],
    limits: {},
    flaw: 'overwrite-newer',
    breaks: 'sees-last-write',
  },
  { lines: [...QUORUM, '@0s C1 read x'], limits: { crashes: 1 }, flaw: 'forget-values', breaks: 'sees-last-write' },
  { lines: ['crdt', ...CART], limits: { timeouts: 1 }, flaw: 'merge-by-union', breaks: 'removed-stays-removed' },
  {
    lines: ['crdt', '@0s C1 increment', '@0s C2 increment'],
    limits: { timeouts: 1 },
    flaw: 'merge-by-sum',
    breaks: 'same-updates-same-state',
  },
  {
    lines: ['crdt', 'set replication=operations', ...CART],
    limits: { timeouts: 1 },
    flaw: 'no-causal-delivery',
    breaks: 'causal-order',
  },
  {
    lines: ['chain processes=M1,S1,S2 clients=2', '@0s C1 write x=a', '@0s C2 read x'],
    limits: {},
    flaw: 'reply-from-head',
    breaks: 'linearizable',
  },
  {
    lines: ['chain processes=M1,S1,S2 clients=2', '@0s C1 write x=a', '@0s C2 write x=b'],
    limits: {},
    flaw: 'no-resend',
    breaks: 'update-propagation',
  },
  {
    lines: ['chain processes=M1,S1,S2 clients=1', '@0s C1 write x=a', '@0s C1 read x', 'network fifo=true'],
    limits: { timeouts: 1 },
    flaw: 'no-lease',
    breaks: 'linearizable',
  },
  {
    lines: ['chain processes=M1,S1,S2 clients=0', 'set lease=0ms'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'two-configurations',
    breaks: 'one-chain-an-epoch',
  },
  {
    lines: ['craq processes=M1,S1,S2,S3 clients=2', '@0s C1 write x=a', '@0s C2 read x', '@0s C2 read x'],
    limits: {},
    flaw: 'serve-dirty',
    breaks: 'linearizable',
  },
  {
    lines: ['fencing processes=K1,S1,R1'],
    limits: { timeouts: 6 },
    flaw: 'no-check-at-store',
    breaks: 'no-lost-update',
  },
  {
    lines: ['fencing processes=K1,S1,R1'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'forget-grants',
    breaks: 'tokens-grow',
  },
  { lines: ['mutex'], limits: { timeouts: 2 }, flaw: 'no-tie-break', breaks: 'one-inside' },
  {
    lines: ['mutex processes=2', 'set algorithm=lamport'],
    limits: { timeouts: 2 },
    flaw: 'no-fifo',
    breaks: 'one-inside',
  },
  {
    lines: ['mutex', 'set algorithm=central'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'forget-queue',
    breaks: 'one-inside',
  },
  {
    lines: ['mutex', 'set algorithm=token-ring'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'second-token',
    breaks: 'one-inside',
  },
  {
    lines: ['broadcast', 'set order=causal chatter=0', '@0s trigger S1 timer=ask'],
    limits: { timeouts: 2 },
    flaw: 'deliver-at-once',
    breaks: 'causal-order',
  },
  {
    lines: ['broadcast', 'set order=total chatter=0', '@0s trigger S1 timer=suggest', '@0s trigger S2 timer=suggest'],
    limits: { timeouts: 2 },
    flaw: 'own-message-first',
    breaks: 'total-order',
  },
  {
    lines: ['broadcast', 'set order=reliable chatter=0', '@0s trigger S1 timer=suggest'],
    limits: { timeouts: 1 },
    flaw: 'deliver-every-copy',
    breaks: 'delivered-once',
  },
  {
    lines: [...BANK, '@0s trigger S2 timer=payS1'],
    limits: { timeouts: 3 },
    flaw: 'channels-not-recorded',
    breaks: 'all-the-money',
  },
  { lines: BANK, limits: { timeouts: 3 }, flaw: 'late-markers', breaks: 'consistent-cut' },
  {
    lines: ['process-models'],
    limits: { timeouts: 1, crashes: 1 },
    flaw: 'reply-before-writing',
    breaks: 'nothing-lost',
  },
  { lines: ['swim processes=3'], limits: { timeouts: 3 }, flaw: 'no-indirect-ping', breaks: 'second-path' },
  { lines: ['swim processes=3'], limits: { timeouts: 3 }, flaw: 'ignore-incarnations', breaks: 'refutation-stands' },
  {
    lines: [...KAFKA, 'set flush.messages=1 trustFlushedLogs=true'],
    limits: { timeouts: 1, crashes: 1 },
    flaw: 'cut-at-high-watermark',
    breaks: 'acknowledged-survives',
  },
  {
    lines: [...KAFKA, 'set min.insync.replicas=2', 'set B1 flush.messages=2'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'last-replica-standing',
    breaks: 'acknowledged-survives',
  },
  {
    lines: [...KAFKA, '@0s C1 read x', 'set acks=1'],
    limits: { timeouts: 1 },
    flaw: 'read-past-watermark',
    breaks: 'consumed-survives',
  },
  {
    lines: [
      'consistent-hashing processes=4 seed=3827',
      '@0s trigger M1 timer=addS3',
      '@0s C1 write car=new',
      '@0s C1 read car',
    ],
    limits: { timeouts: 1, crashes: 1 },
    flaw: 'serve-while-moving',
    breaks: 'one-owner',
  },
  {
    lines: ['isolation', '@0s C1 write x=a', '@0s C2 read x'],
    limits: {},
    flaw: 'read-uncommitted',
    breaks: 'no-dirty-reads',
  },
  {
    lines: ['isolation', ...transactions('x', 'x')],
    limits: {},
    flaw: 'last-writer-wins',
    breaks: 'no-lost-update-or-read-skew',
  },
  {
    lines: ['isolation', 'set level=two-phase-locking', ...transactions('x', 'y')],
    limits: { timeouts: 1 },
    flaw: 'release-read-locks',
    breaks: 'serializable',
  },
  {
    lines: ['isolation', 'set level=optimistic', ...transactions('x', 'y')],
    limits: {},
    flaw: 'no-validation',
    breaks: 'serializable',
  },
  {
    lines: ['isolation', 'set level=serializable', ...transactions('x', 'y')],
    limits: {},
    flaw: 'no-validation',
    breaks: 'serializable',
  },
  {
    lines: [
      'isolation',
      'set level=two-phase-locking',
      ...transactions('x', 'y').map((line) => line.replace(/read .$/, 'select')),
    ],
    limits: { timeouts: 1 },
    flaw: 'no-predicate-locks',
    breaks: 'serializable',
  },
  {
    lines: ['chord processes=4 clients=0', 'set fingers=false'],
    limits: { timeouts: 2, crashes: 1 },
    flaw: 'no-successor-list',
    breaks: 'one-ring',
  },
  {
    lines: ['chord processes=5', '@0s C1 lookup key=54 node=N8', '@0s C1 lookup key=10 node=N56'],
    limits: { crashes: 1 },
    flaw: 'trust-fingers',
    breaks: 'right-owner',
  },
];

/** Each of two clients reads the key that the other writes. */
function transactions(one: string, other: string): readonly string[] {
  return [
    ...[`@0s C1 read ${one}`, `@0s C1 write ${other}=a`, '@0s C1 commit'],
    ...[`@0s C2 read ${other}`, `@0s C2 write ${one}=b`, '@0s C2 commit'],
  ];
}
