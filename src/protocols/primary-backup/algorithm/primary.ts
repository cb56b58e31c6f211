/** The primary: it appends writes, ships its log, and acknowledges a write once it has enough copies. */
import { type Effect, type ProcessId, type Reaction, startTimer } from '../../toolkit.ts';
import { appended, entriesAfter, entryAt, epochAt, lastPossibleMatch, latestOf } from './log.ts';
import { hasEnoughCopies } from './members.ts';
import { type Of, send, step, type Write } from './messages.ts';
import { releaseReads } from './reads.ts';
import { inEpoch, rule, type Server } from './state.ts';

/** The timer that runs out when a backup has not confirmed for `maxLag`. */
export type Lagging = { readonly type: 'maxLag'; readonly backup: ProcessId };

export function takeOver(state: Server, { payload }: Of<'Promote'>): Reaction<Server> {
  const { id, epoch, log } = state;
  const { members } = 'members' in payload ? payload : state;
  return [{ ...inEpoch(state, epoch, id), members, logEpoch: epoch, inherited: log.length }, []];
}

export const takesWrites = rule('takes-writes', {
  says: 'Enough backups are in contact.',
  source: 'Redis, min-replicas-to-write',
  facts: ['backups', 'minBackups'],
  is: 'backups >= minBackups',
});

export function refuse(state: Server, { from, payload: { request, key, value } }: Of<'Write'>): Reaction<Server> {
  return [state, [step('refuse', { key, value }), send(from, 'Refused', { request })]];
}

/** A retry: the log has this request, or a later one of its client. */
export function isRetry({ log }: Server, { payload }: Of<'Write'>): boolean {
  return (entryAt(log, latestOf(log, payload.client))?.request ?? 0) >= payload.request;
}

/** A write that is not committed yet gets its ok when it is. */
export function answerRetry(state: Server, { payload }: Of<'Write'>): Reaction<Server> {
  const index = latestOf(state.log, payload.client);
  const isDone = index <= state.commit && entryAt(state.log, index)?.request === payload.request;
  return [state, isDone ? [ok(payload, index)] : []];
}

export function append(state: Server, { payload }: Of<'Write'>): Reaction<Server> {
  const log = appended(state.log, { ...payload, epoch: state.epoch });
  const recorded = step('append', { key: payload.key, value: payload.value, index: log.length });
  return ship({ ...state, log }, state.log.length, recorded);
}

/** An Append without entries lets a backup notice that it has missed some. */
export function heartbeat(state: Server): Reaction<Server> {
  return ship(state, state.log.length, send(state.monitor, 'Heartbeat', { epoch: state.epoch }));
}

/** Sends each backup the log after `sent`, or from further back if it has reported a mismatch. */
function ship(state: Server, sent: number, first: Effect): Reaction<Server> {
  const { epoch, log, resendAfter } = state;
  // With `ack=primary` a new entry is committed as it leaves.
  const commit = committable(state);
  const appends = state.peers.map((backup) => {
    const after = resendAfter[backup] ?? sent;
    const entries = entriesAfter(log, after);
    return send(backup, 'Append', { epoch, after, afterEpoch: epochAt(log, after), entries, commit });
  });
  return [{ ...state, resendAfter: {} }, [first, ...appends]];
}

/** The log is sent again with the next write or heartbeat, so a burst of mismatches costs one resend. */
export function noteMismatch(state: Server, { from, payload }: Of<'Mismatch'>): Reaction<Server> {
  const after = lastPossibleMatch(state.log, payload.length, payload.lastEpoch);
  return [{ ...state, resendAfter: { ...state.resendAfter, [from]: after } }, []];
}

export function noteAck(state: Server, { from, payload: { length } }: Of<'Ack'>): Reaction<Server> {
  const { confirmed, inContact, options, peers } = state;
  const next = length > (confirmed[from] ?? 0) ? { ...state, confirmed: { ...confirmed, [from]: length } } : state;
  if (options.minBackups === 0) return [next, []];
  return [
    { ...next, inContact: peers.filter((peer) => peer === from || inContact.includes(peer)) },
    [startTimer('maxLag', options.maxLag, { backup: from }, from)],
  ];
}

export function loseContact(state: Server, { backup }: Lagging): Reaction<Server> {
  return [{ ...state, inContact: state.inContact.filter((peer) => peer !== backup) }, []];
}

function committable(state: Server): number {
  let index = state.commit;
  while (index < state.log.length && hasEnoughCopies(state, index + 1)) index += 1;
  return index;
}

/** Inherited entries are counted like new ones: a backup that confirms them also takes on this `logEpoch`. */
export function commit(state: Server): Reaction<Server> {
  const index = committable(state);
  if (index === state.commit) return [state, []];
  const oks = entriesAfter(state.log, state.commit, index).map((entry, place) => ok(entry, state.commit + place + 1));
  return releaseReads({ ...state, commit: index }, [step('commit', { index }), ...oks]);
}

function ok({ client, request, key, value }: Write, index: number): Effect {
  return send(client, 'Reply', { request, op: 'write', key, value, index });
}
