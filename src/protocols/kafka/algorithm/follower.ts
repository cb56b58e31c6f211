/** A follower: it removes what the leader does not have, then fetches the rest. */
import { present } from '../../../core/base/assert.ts';
import type { Reaction } from '../../../core/sim/define.ts';
import { type EpochEnd, endOfEpoch, valuesOf } from './log.ts';
import { type Of, send, step } from './messages.ts';
import { appended, type Replica } from './replica.ts';

function truncate(state: Replica, offset: number): Reaction<Replica> {
  const { log, flushed, highWatermark } = state;
  if (offset >= log.length) return [state, []];
  return [
    {
      ...state,
      log: log.take(offset),
      flushed: Math.min(flushed, offset),
      highWatermark: Math.min(highWatermark, offset),
    },
    [step('truncate', { offset, values: valuesOf(log.slice(offset)) })],
  ];
}

/** A new follower keeps its whole log until the leader has compared epochs. Before KIP-101 it did not. */
export function startFollowing(state: Replica): Reaction<Replica> {
  return state.settings.flaws.includes('cut-at-high-watermark') ? truncate(state, state.highWatermark) : [state, []];
}

/** Asking for an offset also tells the leader that the follower has everything before it. */
export function sendFetch(state: Replica): Reaction<Replica> {
  const { partition, brokerEpoch, log, isMatched, settings } = state;
  const omitsEpoch =
    settings.flaws.includes('cut-at-high-watermark') || (isMatched && settings.flaws.includes('one-round-of-epochs'));
  const request = {
    leaderEpoch: partition.leaderEpoch,
    brokerEpoch,
    fetchOffset: log.length,
    lastFetchedEpoch: omitsEpoch ? null : (log.get(log.length - 1)?.epoch ?? null),
    highWatermark: isMatched ? state.highWatermark : null,
  };
  return [state, [send(present(partition.leader, 'leader'), 'Fetch', request)]];
}

/** Whether the answer fits the follower's log as it is now, and brings news. */
export function isCurrentAnswer(state: Replica, { payload }: Of<'FetchResponse'>): boolean {
  const { leaderEpoch, brokerEpoch, fetchOffset, divergingEpoch, records, highWatermark } = payload;
  if (leaderEpoch !== state.partition.leaderEpoch || brokerEpoch !== state.brokerEpoch) return false;
  if (fetchOffset !== state.log.length) return false;
  return !state.isMatched || (divergingEpoch === null && (records.length > 0 || highWatermark > state.highWatermark));
}

/** The logs can agree only up to where the leader's epoch ends in both. The next fetch checks what is left. */
function diverge(state: Replica, { epoch, endOffset }: EpochEnd): Reaction<Replica> {
  if (!state.settings.flaws.includes('one-round-of-epochs'))
    return truncate(state, Math.min(endOffset, endOfEpoch(state.log, epoch).endOffset));
  const [next, effects] = truncate(state, endOffset);
  return [{ ...next, isMatched: true }, [...effects, step('match', { epoch: state.partition.leaderEpoch })]];
}

export function handleAnswer(state: Replica, { payload }: Of<'FetchResponse'>): Reaction<Replica> {
  const { records, divergingEpoch, fetchOffset, leaderEpoch: epoch } = payload;
  if (divergingEpoch !== null) return diverge(state, divergingEpoch);
  const next = appended(state, records);
  const highWatermark = Math.min(payload.highWatermark, next.log.length);
  return [
    { ...next, highWatermark, isMatched: true },
    [
      ...(state.isMatched ? [] : [step('match', { epoch })]),
      ...(records.length === 0 ? [] : [step('replicate', { offset: fetchOffset, values: valuesOf(records) })]),
      ...(highWatermark === state.highWatermark ? [] : [step('watermark', { offset: highWatermark, epoch })]),
    ],
  ];
}
