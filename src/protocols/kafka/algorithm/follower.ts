/** A follower: it removes what the leader does not have, then fetches the rest. */
import { present, type Reaction } from '../../toolkit.ts';
import { type EpochEnd, endOfEpoch, valuesOf } from './log.ts';
import { type Of, send, step } from './messages.ts';
import { appended, type Replica, rule } from './replica.ts';

function truncate(state: Replica, end: number): Reaction<Replica> {
  const offset = Math.max(0, end);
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

export const firstCut = rule('first-cut', {
  says: 'At first it keeps its whole log.',
  source: 'KIP-101',
  facts: ['logEnd', 'watermark'],
  gives: 'number',
  is: 'logEnd',
});

export function startFollowing(state: Replica): Reaction<Replica> {
  return truncate(state, firstCut(state, { logEnd: state.log.length, watermark: state.highWatermark }));
}

export const sendsEpoch = rule('sends-epoch', {
  says: 'Its fetch names the epoch of its last record.',
  source: 'KIP-101',
  is: 'true',
});

export const checksAgain = rule('checks-again', {
  says: 'After a cut it compares epochs again, until the logs match.',
  source: 'KIP-279',
  is: 'true',
});

/** Asking for an offset also tells the leader that the follower has everything before it. */
export function sendFetch(state: Replica): Reaction<Replica> {
  const { partition, brokerEpoch, log, isMatched } = state;
  const omitsEpoch = !sendsEpoch(state) || (isMatched && !checksAgain(state));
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

export const cutOffset = rule('cut-offset', {
  says: 'The follower cuts its log where that epoch ends in the leader’s log or in its own, whichever is earlier.',
  source: 'KIP-279',
  facts: ['leaderEpochEnd', 'myEpochEnd'],
  gives: 'number',
  is: 'min(leaderEpochEnd, myEpochEnd)',
});

function diverge(state: Replica, { epoch, endOffset }: EpochEnd): Reaction<Replica> {
  const myEpochEnd = endOfEpoch(state.log, epoch).endOffset;
  const [next, effects] = truncate(state, cutOffset(state, { leaderEpochEnd: endOffset, myEpochEnd }));
  if (checksAgain(state)) return [next, effects];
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
