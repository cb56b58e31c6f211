/** The knobs of Raft; durations in µs. */
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';

export const READ_POLICIES = ['log', 'read-index', 'lease', 'leader-local', 'pinned-follower', 'any-follower'] as const;
export type ReadPolicy = (typeof READ_POLICIES)[number];

/** What a server needs: another protocol that is built on Raft gives these. */
export const serverOptions = defineOptions({
  electionTimeout: {
    title: 'Election timeout',
    hint: 'How long a follower waits for a leader before it stands for election; drawn anew from this range each term.',
    perProcess: true,
    fallback: [150 * MS, 300 * MS],
  },
  heartbeat: {
    title: 'Heartbeat',
    hint: 'How often a leader sends AppendEntries to every follower, with or without entries.',
    perProcess: true,
    fallback: 50 * MS,
  },
  emptyHeartbeats: {
    title: 'Empty heartbeats',
    hint: 'Heartbeats, and retries after a refusal, carry no entries. The leader sends missing entries once the follower has accepted an empty request.',
    fallback: false,
    perProcess: true,
  },
  batch: {
    title: 'Batch',
    hint: 'Entries in one AppendEntries at most.',
    kind: 'integer',
    fallback: 64,
    min: 1,
    max: 1000,
    perProcess: true,
  },
  noop: {
    title: 'No-op on election',
    hint: 'A new leader appends an empty entry, so that entries of earlier terms can be committed at once.',
    fallback: false,
    needs: { option: 'reads', values: ['log', 'leader-local', 'pinned-follower', 'any-follower'], otherwise: true },
    perProcess: true,
  },
  reads: {
    title: 'Reads',
    hint: 'How reads are served: through the log like writes, by the leader after asking a majority or under a lease, by the leader alone, by one server for each client, by any server.',
    fallback: 'log',
    choices: READ_POLICIES,
  },
  leaderLease: {
    title: 'Leader lease',
    hint: 'With reads=lease: how long after hearing from a leader a server neither stands nor votes, and the leader may read alone. It is safe only if all servers have the same.',
    fallback: 120 * MS,
    needs: { option: 'reads', values: ['lease'] },
    perProcess: true,
  },
  assumedDrift: {
    title: 'Assumed drift',
    hint: 'With reads=lease: by how many millionths a leader’s clock may run slower than another: so much shorter is its lease.',
    kind: 'integer',
    unit: 'ppm',
    fallback: 1000,
    min: 0,
    max: 500_000,
    needs: { option: 'reads', values: ['lease'] },
    perProcess: true,
  },
  preVote: {
    title: 'PreVote',
    hint: 'A server raises its term only after a majority has said that it hears no leader and would vote for it.',
    perProcess: true,
    fallback: false,
  },
  rollingUpgrade: {
    title: 'Rolling upgrade',
    hint: 'A server begins without PreVote, and uses it from its first restart on.',
    perProcess: true,
    fallback: false,
    needs: { option: 'preVote', values: [true] },
  },
  checkQuorum: {
    title: 'CheckQuorum',
    hint: 'A leader steps down if no majority answers for an election timeout. A server that hears a leader ignores candidates.',
    fallback: false,
    perProcess: true,
  },
  snapshotEvery: {
    title: 'Snapshot every',
    hint: 'After so many applied entries a server takes a snapshot and discards its log up to there. 0: never.',
    kind: 'integer',
    fallback: 0,
    min: 0,
    max: 100_000,
    perProcess: true,
  },
  spares: {
    title: 'Spare servers',
    hint: 'So many of the last servers start outside the cluster and can be added. At least two servers start inside.',
    kind: 'integer',
    fallback: 0,
    min: 0,
    max: 14,
    ceiling: { of: (processes) => processes.length - 2, because: 'at least two servers start inside the cluster' },
  },
  membership: {
    title: 'Membership changes',
    hint: 'How the leader changes the configuration: one server at a time, or by joint consensus of old and new.',
    fallback: 'single',
    choices: ['single', 'joint'],
  },
});

export const options = { ...serverOptions, ...CLIENT_OPTIONS };
