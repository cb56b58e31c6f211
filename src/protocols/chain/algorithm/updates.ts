/** Updates go down the chain, acknowledgements come back up (van Renesse, Schneider §3). */

import { andThen, type Effect, weigh } from '../../toolkit.ts';
import { predecessorOf } from './configuration.ts';
import { type Of, send, step, type Update } from './messages.ts';
import { EARLIER_CLIENT, orderCommand, withUpdate } from './objects.ts';
import {
  copyOf,
  inProcess,
  isSynced,
  lastSeq,
  type Next,
  reached,
  rule,
  type ServerState,
  successorIn,
  updatesAfter,
} from './state.ts';

export const isNewRequest = rule('new-request', {
  says: 'The request is not a repeat of an earlier one.',
  source: 'Added, because clients retry',
  facts: ['request', 'lastRequest'],
  is: 'request > lastRequest',
});

export const waitsForCommit = rule('waits-for-commit', {
  says: 'The client gets its answer only when the write is committed.',
  source: 'Chain Replication §3',
  is: 'true',
});

/** As head: a write gets its place in the order. One that has it already is not ordered twice, however often it is asked for. */
export function orderWrite(state: ServerState, { payload, reading }: Of<'Request'>): Next {
  const known = state.objects.sessions.get(payload.client);
  if (!isNewRequest(state, { request: payload.request, lastRequest: known?.request ?? 0 })) {
    return [state, known?.request === payload.request && known.seq <= state.acked ? [answer(known)] : []];
  }
  const update = orderCommand(state.history, state.objects, payload);
  const [next, taken] = take(state, update, reading.monotonic);
  const effects = payload.op === 'append' ? [...taken, weigh(update.value?.length ?? 0)] : taken;
  return [next, waitsForCommit(state) ? effects : [...effects, answer(update)]];
}

export function answer({ client, request, result }: Pick<Update, 'client' | 'request' | 'result'>): Effect {
  return send(client, 'Reply', { request, done: true, result });
}

/** Not the head, or not the tail: whoever asks is told what this server knows of the chain. */
export function redirect({ configuration }: ServerState, { from, payload }: Of<'Request'>): readonly Effect[] {
  return [send(from, 'Reply', { request: payload.request, done: false, configuration })];
}

export const commits = rule('commits', {
  says: 'Only the tail commits the update, and sends an ack up the chain.',
  source: 'Chain Replication §3',
  facts: ['position', 'servers'],
  is: 'position = servers',
});

/** An update joins the history and goes on at once: the next one need not wait for its acknowledgement. */
function take(state: ServerState, update: Update, now: number): Next {
  const taken = copyOf(state);
  taken.history = state.history.push(update);
  taken.objects = withUpdate(state.objects, update);
  if (inProcess(state).length === 0) taken.movedAt = now;
  const { seq, key, version, value } = update;
  const isCommitted = isSynced(state) && commits(state);
  const told = step('update', { key, version, value, state: isCommitted ? 'clean' : 'dirty', seq });
  const passed = isSynced(state) ? [told, ...passDown(state, [update])] : [told];
  if (!isCommitted) return [taken, passed];
  taken.acked = seq;
  return [taken, [...passed, ...acknowledge(taken, [update])]];
}

function passDown(state: ServerState, updates: readonly Update[]): readonly Effect[] {
  const successor = successorIn(state);
  if (successor === undefined) return [];
  return updates.map((update) => send(successor, 'Update', { epoch: state.configuration.epoch, update }));
}

/** The word goes up the chain. Clients hear what is new to `acked` from the head, or from the tail as in the paper (§3). */
function acknowledge(state: ServerState, updates: readonly Update[]): readonly Effect[] {
  const { configuration, self, acked } = state;
  const predecessor = predecessorOf(configuration, self.id);
  const passed =
    predecessor === undefined ? [] : [send(predecessor, 'Ack', { epoch: configuration.epoch, seq: acked })];
  const end = self.options.reply === 'tail' ? successorIn(state) : predecessor;
  const answers = end === undefined && waitsForCommit(state);
  return answers ? [...passed, ...updates.filter(({ client }) => client !== EARLIER_CLIENT).map(answer)] : passed;
}

export const isCurrentEpoch = rule('current-epoch', {
  says: 'It is not from an older epoch.',
  source: 'Added: Chain Replication §3 assumes that a removed server has stopped',
  facts: ['epoch', 'myEpoch'],
  is: 'epoch >= myEpoch',
});

export const isInOrder = rule('in-order', {
  says: 'It is the next update in the head’s order.',
  source: 'Chain Replication §3, reliable FIFO links',
  facts: ['seq', 'myLastSeq'],
  is: 'seq = myLastSeq + 1',
});

/** From the predecessor, in any order and any number of copies; the history takes them in order and once. */
export function handleUpdate(state: ServerState, { from, payload, reading }: Of<'Update'>): Next {
  const { configuration, self, acked, ahead } = state;
  const { update, epoch } = payload;
  if (epoch > configuration.epoch) return [state, []]; // It will come again, when this server knows the epoch.
  if (!isCurrentEpoch(state, payload)) return [state, [send(from, 'Refused', configuration)]];
  if (epoch === configuration.epoch && from !== predecessorOf(configuration, self.id)) return [state, []];
  if (update.seq <= reached(state)) {
    return [state, update.seq <= acked ? [send(from, 'Ack', { epoch, seq: acked })] : []];
  }
  // Mostly nothing has come early.
  if (ahead.length === 0 && isSynced(state) && isInOrder(state, update)) return take(state, update, reading.monotonic);
  if (ahead.some(({ seq }) => seq === update.seq)) return [state, []];
  return applyInOrder(withAhead(state, [...ahead, update]), reading.monotonic);
}

function withAhead(state: ServerState, ahead: readonly Update[]): ServerState {
  const next = copyOf(state);
  next.ahead = ahead;
  return next;
}

/** Whatever of the updates that came early has its turn now. */
function applyInOrder(state: ServerState, now: number): Next {
  let current = state;
  let effects: readonly Effect[] = [];
  while (isSynced(current)) {
    const next = current.ahead.find((update) => update.seq > reached(current) && isInOrder(current, update));
    if (next === undefined) break;
    const rest = current.ahead.filter((other) => other !== next);
    const [taken, more] = take(withAhead(current, rest), next, now);
    [current, effects] = [taken, [...effects, ...more]];
  }
  return [current, effects];
}

/** From the successor: so much has reached the tail. Acknowledgements count up, so that a lost one does not matter. */
export function handleAck(state: ServerState, { from, payload, reading }: Of<'Ack'>): Next {
  const ofNow = payload.epoch === state.configuration.epoch;
  if (!ofNow || from !== successorIn(state) || !isSynced(state)) return [state, []];
  const moved = copyOf(state);
  moved.movedAt = reading.monotonic;
  return markClean(moved, payload.seq);
}

function markClean(state: ServerState, upTo: number): Next {
  const acked = Math.min(upTo, lastSeq(state));
  if (acked <= state.acked) return [state, []];
  const fresh = inProcess(state).filter(({ seq }) => seq <= acked);
  const cleaned = fresh.map(({ key, version, seq }) => step('clean', { key, version, seq }));
  const clean = copyOf(state);
  clean.acked = acked;
  return [clean, [...cleaned, ...acknowledge(clean, fresh)]];
}

export const resends = rule('resends', {
  says: 'After a timeout it sends its dirty updates again.',
  source: 'Added: Chain Replication §3 assumes reliable links',
  facts: ['waited', 'timeout'],
  is: 'waited >= timeout',
});

export function resend(state: ServerState, now: number): Next {
  const waits = isSynced(state) && successorIn(state) !== undefined && lastSeq(state) > state.acked;
  if (!waits || !resends(state, { waited: now - state.movedAt })) return [state, []];
  return [{ ...state, movedAt: now }, passDown(state, inProcess(state))];
}

/** A new successor, or an old one in a new epoch, says what it has: it is sent what it lacks (§3, failure of a middle server). */
export function handleAttach(state: ServerState, { from, payload, reading }: Of<'Attach'>): Next {
  const { configuration } = state;
  if (payload.epoch < configuration.epoch) return [state, [send(from, 'Refused', configuration)]];
  // Whoever knows a later epoch first is answered when this server knows it too.
  if (payload.epoch > configuration.epoch) return [{ ...state, attaching: payload }, []];
  if (from !== successorIn(state)) return [state, []];
  return isSynced(state)
    ? attach({ ...state, movedAt: reading.monotonic }, from, payload.last)
    : [{ ...state, attaching: payload }, []];
}

export const getsMissing = rule('gets-missing', {
  says: 'A server first catches up: its predecessor sends the updates that it lacks.',
  source: 'Chain Replication §3, figure 3',
  is: 'true',
});

/** Without that rule, both servers act as if all that was sent has arrived. */
function attach(state: ServerState, successor: string, last: number): Next {
  const { history, configuration } = state;
  const after = last === lastSeq(state) || getsMissing(state) ? last : lastSeq(state);
  const attached = { epoch: configuration.epoch, after, updates: updatesAfter(history, after) };
  return [{ ...state, attaching: null }, [send(successor, 'Attached', attached)]];
}

/** The predecessor of this epoch has sent what was missing: from now on this server takes part. */
export function handleAttached(state: ServerState, { from, payload, reading }: Of<'Attached'>): Next {
  const { configuration, self } = state;
  const expected = payload.epoch === configuration.epoch && from === predecessorOf(configuration, self.id);
  if (!expected || isSynced(state)) return [state, []];
  const now = reading.monotonic;
  const lacking = payload.updates.filter(({ seq }) => seq > lastSeq(state));
  const skippedTo = payload.after <= lastSeq(state) || getsMissing(state) ? 0 : payload.after;
  const [filled, effects] = andThen(
    [{ ...state, skippedTo }, []],
    lacking.map((update) => (before: ServerState) => take(before, update, now)),
  );
  const [synced, more] = sync(filled, now);
  return [synced, [...effects, ...more]];
}

/** In this epoch the server has all that its predecessor had. A tail then holds nothing that is not committed. */
export function sync(state: ServerState, now: number): Next {
  const { configuration, attaching } = state;
  const synced: ServerState = { ...state, synced: configuration.epoch, movedAt: now };
  const successor = successorIn(synced);
  return andThen(
    [synced, [step('sync', { epoch: configuration.epoch, last: lastSeq(synced) })]],
    [
      (one) => (lastSeq(one) > one.acked && commits(one) ? markClean(one, lastSeq(one)) : tellUp(one)),
      (one) => applyInOrder(one, now),
      (one) => (attaching !== null && successor !== undefined ? attach(one, successor, attaching.last) : [one, []]),
    ],
  );
}

/** An acknowledgement may have been lost with the epoch it was sent in. */
function tellUp(state: ServerState): Next {
  const { configuration, self, acked } = state;
  const predecessor = predecessorOf(configuration, self.id);
  if (predecessor === undefined || acked === 0) return [state, []];
  return [state, [send(predecessor, 'Ack', { epoch: configuration.epoch, seq: acked })]];
}
