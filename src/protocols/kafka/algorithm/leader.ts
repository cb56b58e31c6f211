/** The leader: it appends, answers fetches, moves the high watermark, and proposes who is in sync. */
import { cancelTimer, type Effect, type ProcessId, type Reaction, startTimer } from '../../toolkit.ts';
import { BATCH, type EpochEnd, endOfEpoch, latestOffsetOf, valuesOf } from './log.ts';
import { type Fetch, type Of, send, step } from './messages.ts';
import { SOURCE } from './options.ts';
import { appended, type PendingAck, type Progress, type Replica, rule } from './replica.ts';

export type LagTimeout = { readonly type: 'lag'; readonly follower: ProcessId };

function lagTimer({ settings }: Replica, follower: ProcessId): Effect {
  return startTimer('lag', settings.options['replica.lag.time.max.ms'], { follower }, follower);
}

function withProgress(state: Replica, follower: ProcessId, progress: Progress): Replica {
  return { ...state, followers: { ...state.followers, [follower]: progress } };
}

export function startLeading(state: Replica): Reaction<Replica> {
  const { isr, leaderEpoch } = state.partition;
  const others = state.settings.brokers.filter((broker) => broker !== state.settings.id);
  const followers = Object.fromEntries(
    others.map((broker) => [broker, { fetch: null, isWaiting: false, target: null, isLate: !isr.includes(broker) }]),
  );
  const timers = others.filter((broker) => isr.includes(broker)).map((broker) => lagTimer(state, broker));
  return advance({ ...state, followers, epochStart: state.log.length }, [
    step('lead', { epoch: leaderEpoch }),
    ...timers,
  ]);
}

export function cancelLagTimers({ followers }: Replica): readonly Effect[] {
  return Object.keys(followers).map((follower) => cancelTimer('lag', follower));
}

/** Whether the controller would let it join: it is not fenced, and has fetched since its last restart. */
function isRegistered({ partition }: Replica, follower: ProcessId, { fetch }: Progress): boolean {
  return !partition.fenced.includes(follower) && fetch?.brokerEpoch === partition.brokerEpochs[follower];
}

export const hasEnoughInSync = rule('enough-in-sync', {
  says: 'Enough replicas are in sync. Otherwise it commits nothing, and refuses a record with acks=all.',
  source: SOURCE,
  facts: ['inSync', 'needed'],
  is: 'inSync >= needed',
});

export const newWatermark = rule('new-watermark', {
  says: 'The high watermark rises to the lowest log end in the in-sync set. The records before it are committed.',
  source: SOURCE,
  facts: ['ends'],
  gives: 'number',
  is: 'min(ends)',
});

/**
 * It counts every broker that the controller could elect. That includes a proposed member, since the controller may
 * have accepted it already. A follower that keeps up counts too, or it could never reach the watermark and join.
 */
function committedEnd(state: Replica): number {
  const { partition, proposed, followers, settings, highWatermark } = state;
  if (!hasEnoughInSync(state)) return highWatermark;
  const ends = [state.log.length];
  for (const follower of settings.brokers) {
    const progress = followers[follower];
    if (progress === undefined) continue;
    const isMember = partition.isr.includes(follower) || proposed?.includes(follower);
    if (isMember || (!progress.isLate && isRegistered(state, follower, progress)))
      ends.push(progress.fetch?.fetchOffset ?? 0);
  }
  return Math.max(highWatermark, Math.min(newWatermark(state, { ends }), state.log.length));
}

function acknowledge({ log, partition }: Replica, { client, request, offset }: PendingAck): readonly Effect[] {
  const values = valuesOf(log.slice(offset, offset + 1));
  return [
    step('acknowledge', { offset, values, client, epoch: partition.leaderEpoch }),
    send(client, 'ProduceResponse', { request, offset }),
  ];
}

function commit(state: Replica): Reaction<Replica> {
  const highWatermark = committedEnd(state);
  if (highWatermark === state.highWatermark) return [state, []];
  const due = state.pending.filter(({ offset }) => offset < highWatermark);
  return [
    { ...state, highWatermark, pending: state.pending.filter((ack) => !due.includes(ack)) },
    [
      step('watermark', { offset: highWatermark, epoch: state.partition.leaderEpoch }),
      ...due.flatMap((ack) => acknowledge(state, ack)),
    ],
  ];
}

function answer(state: Replica, follower: ProcessId, fetch: Fetch, divergingEpoch: EpochEnd | null): Effect {
  const { leaderEpoch, brokerEpoch, fetchOffset } = fetch;
  const { log, highWatermark } = state;
  const records = divergingEpoch === null ? log.slice(fetchOffset, fetchOffset + BATCH) : [];
  return send(follower, 'FetchResponse', {
    leaderEpoch,
    brokerEpoch,
    fetchOffset,
    records,
    highWatermark,
    divergingEpoch,
  });
}

/** A fetch waits at the leader until there is a new record or a new high watermark. */
function answerFetches(state: Replica): Reaction<Replica> {
  let next = state;
  const effects: Effect[] = [];
  for (const follower of state.settings.brokers) {
    const progress = state.followers[follower];
    if (progress?.fetch == null || !progress.isWaiting) continue;
    const { fetchOffset, highWatermark } = progress.fetch;
    if (fetchOffset === state.log.length && (highWatermark ?? -1) >= state.highWatermark) continue;
    effects.push(answer(state, follower, progress.fetch, null));
    next = withProgress(next, follower, { ...progress, isWaiting: false, target: state.log.length });
  }
  return [next, effects];
}

/** One proposal at a time. The old members count until the controller has agreed. */
function propose(state: Replica, isr: readonly ProcessId[]): Reaction<Replica> {
  const { partitionEpoch } = state.partition;
  return [
    { ...state, proposed: isr },
    [step('propose', { isr }), send(state.controller, 'AlterPartition', { partitionEpoch, isr })],
  ];
}

/** A late follower stays in sync as long as it lacks nothing. */
function shrinkIsr(state: Replica): Reaction<Replica> {
  const { followers, log, partition, proposed } = state;
  const isInSync = (broker: ProcessId) =>
    followers[broker]?.isLate !== true || followers[broker].fetch?.fetchOffset === log.length;
  if (proposed !== null || partition.isr.every(isInSync)) return [state, []];
  return propose(state, partition.isr.filter(isInSync));
}

/** Does all that a change of the log, of a follower or of the in-sync replicas has made due. */
export function advance(state: Replica, first: readonly Effect[] = []): Reaction<Replica> {
  const [committed, acks] = commit(state);
  const [answered, answers] = answerFetches(committed);
  const [next, proposal] = shrinkIsr(answered);
  return [next, [...first, ...acks, ...answers, ...proposal]];
}

/** With idempotence, a record that comes again is only acknowledged again. Without it, every request is appended. */
export function produce(state: Replica, { from: client, payload }: Of<'Produce'>): Reaction<Replica> {
  const { request, key, value } = payload;
  const { log, partition, settings } = state;
  const latest = settings.isIdempotent ? latestOffsetOf(log, client) : -1;
  const sequence = log.get(latest)?.sequence ?? 0;
  if (request < sequence) return [state, []];
  const waitsForAll = settings.options.acks === 'all';
  if (waitsForAll && !hasEnoughInSync(state)) {
    const refusal = send(client, 'ErrorResponse', { request, error: 'NOT_ENOUGH_REPLICAS', leader: settings.id });
    return [state, [step('refuse', { value, isr: partition.isr, min: settings.minIsr }), refusal]];
  }
  const [isNew, epoch] = [request > sequence, partition.leaderEpoch];
  const ack = { client, request, offset: isNew ? log.length : latest };
  const next = isNew ? appended(state, [{ epoch, key, value, producer: client, sequence: request }]) : state;
  const effects = isNew ? [step('append', { offset: ack.offset, values: [value], epoch })] : [];
  if (settings.options.acks === '0') return advance(next, effects);
  if (!waitsForAll || ack.offset < state.highWatermark) return advance(next, [...effects, ...acknowledge(next, ack)]);
  const stillAwaited = state.pending.filter((one) => one.client !== client || one.request > request);
  return advance({ ...next, pending: [...stillAwaited, ack] }, effects);
}

export const readLimit = rule('read-limit', {
  says: 'The leader returns only records before the high watermark.',
  source: SOURCE,
  facts: ['watermark', 'logEnd'],
  gives: 'number',
  is: 'watermark',
});

/** A consumer whose offset is past the log's end goes on at the high watermark, as with `auto.offset.reset=latest`. */
export function serveConsumer(state: Replica, { from: client, payload }: Of<'ConsumerFetch'>): Reaction<Replica> {
  const { log, highWatermark, partition } = state;
  const offset = payload.fetchOffset > log.length ? highWatermark : payload.fetchOffset;
  const end = Math.max(offset, readLimit(state, { watermark: highWatermark, logEnd: log.length }));
  const values = valuesOf(log.slice(offset, Math.min(end, offset + BATCH)));
  return [
    state,
    [
      ...(values.length === 0 ? [] : [step('serve', { offset, values, client, epoch: partition.leaderEpoch })]),
      send(client, 'ConsumerFetchResponse', { request: payload.request, values, nextOffset: offset + values.length }),
    ],
  ];
}

/** Where the follower's last epoch ends in the leader's log, if that shows that the logs differ. */
function divergenceOf({ log, partition }: Replica, { lastFetchedEpoch, fetchOffset }: Fetch): EpochEnd | null {
  const end = endOfEpoch(log, lastFetchedEpoch ?? partition.leaderEpoch);
  return end.endOffset < fetchOffset || end.epoch < (lastFetchedEpoch ?? 0) ? end : null;
}

/** A fetch counts only in its own leader epoch, and only if no later one has overtaken it. */
export function isCurrentFetch({ partition, followers }: Replica, { from, payload }: Of<'Fetch'>): boolean {
  if (payload.leaderEpoch !== partition.leaderEpoch) return false;
  const last = followers[from]?.fetch ?? payload;
  return payload.brokerEpoch === last.brokerEpoch
    ? payload.fetchOffset >= last.fetchOffset
    : payload.brokerEpoch > last.brokerEpoch;
}

/** A new leader's watermark may be too low, but nothing that is committed lies past the start of its epoch. */
export const mayRejoin = rule('may-rejoin', {
  says: 'A follower rejoins the in-sync set once it has every committed record.',
  source: 'Apache Kafka',
  facts: ['fetched', 'watermark', 'epochStart'],
  is: 'fetched >= max(watermark, epochStart)',
});

export function handleFetch(state: Replica, { from, payload: fetch }: Of<'Fetch'>): Reaction<Replica> {
  const before = state.followers[from];
  if (before === undefined) return [state, []];
  const divergence = divergenceOf(state, fetch);
  if (divergence !== null) return [state, [answer(state, from, fetch, divergence)]];
  const { isr } = state.partition;
  const progress = { fetch, isWaiting: true, target: before.target, isLate: before.isLate };
  const isCandidate = !isr.includes(from) && state.proposed === null && isRegistered(state, from, progress);
  const joins = isCandidate && mayRejoin(state, { fetched: fetch.fetchOffset, watermark: state.highWatermark });
  const isCaughtUp = joins || fetch.fetchOffset >= (before.target ?? state.log.length);
  const next = withProgress(state, from, isCaughtUp ? { ...progress, isLate: false } : progress);
  const timers = isCaughtUp ? [lagTimer(state, from)] : [];
  if (!joins) return advance(next, timers);
  const larger = state.settings.brokers.filter((broker) => broker === from || isr.includes(broker));
  const [proposing, proposal] = propose(next, larger);
  return advance(proposing, [...timers, ...proposal]);
}

export function markLate(state: Replica, { follower }: LagTimeout): Reaction<Replica> {
  const progress = state.followers[follower];
  return progress === undefined ? [state, []] : advance(withProgress(state, follower, { ...progress, isLate: true }));
}
