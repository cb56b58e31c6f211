/** Updates go down the chain, acknowledgements come back up (van Renesse, Schneider §3). */
import { andThen, type Effect, weigh } from '../../core/sim/define.ts';
import { predecessorOf } from './configuration.ts';
import { type Of, send, step, type Update } from './messages.ts';
import { cleanOf, orderCommand, withUpdate } from './objects.ts';
import {
  copyOf,
  inProcess,
  isSynced,
  lastSeq,
  type Next,
  type ServerState,
  successorIn,
  updatesAfter,
} from './state.ts';

/** The last update that this server need not be sent any more; past the end only where the flaw `no-resend` has left a gap. */
function reached(state: ServerState): number {
  return Math.max(lastSeq(state), state.skippedTo);
}

/** As head: a write gets its place in the order. One that has it already is not ordered twice, however often it is asked for. */
export function orderWrite(state: ServerState, { payload, reading }: Of<'Request'>): Next {
  const known = state.objects.sessions.get(payload.client);
  if (known !== undefined && known.request >= payload.request) {
    return [state, known.request === payload.request && known.seq <= state.acked ? [answer(known)] : []];
  }
  const update = orderCommand(state.history, state.objects, payload);
  const [next, taken] = take(state, update, reading.monotonic);
  const effects = payload.op === 'append' ? [...taken, weigh(update.value?.length ?? 0)] : taken;
  return [next, state.self.flaws.includes('reply-from-head') ? [...effects, answer(update)] : effects];
}

export function answer({ client, request, result }: Pick<Update, 'client' | 'request' | 'result'>): Effect {
  return send(client, 'Reply', { request, done: true, result });
}

/** Not the head, or not the tail: whoever asks is told what this server knows of the chain. */
export function redirect({ configuration }: ServerState, { from, payload }: Of<'Request'>): readonly Effect[] {
  return [send(from, 'Reply', { request: payload.request, done: false, configuration })];
}

/** An update joins the history and goes on at once: the next one need not wait for its acknowledgement. */
function take(state: ServerState, update: Update, now: number): Next {
  const taken = copyOf(state);
  taken.history = state.history.push(update);
  taken.objects = withUpdate(state.objects, update);
  if (inProcess(state).length === 0) taken.movedAt = now;
  const { seq, key, version, value } = update;
  const last = successorIn(state) === undefined && isSynced(state);
  const told = step('update', { key, version, value, state: last ? 'clean' : 'dirty', seq });
  if (last) {
    taken.acked = seq;
    const [done, effects] = acknowledge(taken, [update]);
    return [done, [told, ...effects]];
  }
  return [taken, isSynced(taken) ? [told, ...passDown(taken, [update])] : [told]];
}

function passDown(state: ServerState, updates: readonly Update[]): readonly Effect[] {
  const successor = successorIn(state);
  if (successor === undefined) return [];
  return updates.map((update) => send(successor, 'Update', { epoch: state.configuration.epoch, update }));
}

/** The word goes up the chain. Clients hear what is new to `acked` from the head, or from the tail as in the paper (§3.1). */
function acknowledge(state: ServerState, updates: readonly Update[]): Next {
  const { configuration, self, acked } = state;
  const predecessor = predecessorOf(configuration, self.id);
  const passed =
    predecessor === undefined ? [] : [send(predecessor, 'Ack', { epoch: configuration.epoch, seq: acked })];
  const end = self.options.reply === 'tail' ? successorIn(state) : predecessor;
  const answers = end === undefined && !self.flaws.includes('reply-from-head');
  return [state, answers ? [...passed, ...updates.map(answer)] : passed];
}

/** From the predecessor, in any order and any number of copies; the history takes them in order and once. */
export function handleUpdate(state: ServerState, { from, payload, reading }: Of<'Update'>): Next {
  const { configuration, self, acked, ahead } = state;
  const { update, epoch } = payload;
  if (epoch > configuration.epoch) return [state, []]; // It will come again, when this server knows the epoch.
  const stale = epoch < configuration.epoch;
  if (stale && !self.flaws.includes('accept-stale-epoch')) return [state, [send(from, 'Refused', configuration)]];
  if (!stale && from !== predecessorOf(configuration, self.id)) return [state, []];
  if (update.seq <= reached(state)) {
    return [state, update.seq <= acked ? [send(from, 'Ack', { epoch, seq: acked })] : []];
  }
  // Mostly nothing has come early.
  if (ahead.length === 0 && isSynced(state) && update.seq === reached(state) + 1)
    return take(state, update, reading.monotonic);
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
    const due = reached(current) + 1;
    const next = current.ahead.find(({ seq }) => seq === due);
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
  const [next, effects] = acknowledge(clean, fresh);
  return [next, [...cleaned, ...effects]];
}

/** No word for too long: everything in process is sent once more. */
export function resend(state: ServerState, now: number): Next {
  const due = now - state.movedAt >= state.self.options.resend;
  if (!due || !isSynced(state) || successorIn(state) === undefined) return [state, []];
  const waiting = inProcess(state);
  return waiting.length === 0 ? [state, []] : [{ ...state, movedAt: now }, passDown(state, waiting)];
}

/** A new successor, or an old one in a new epoch, says what it has: it is sent what it lacks (§3.3, failure of a middle server). */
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

/** The flaw `no-resend` believes that whatever was sent has arrived. */
function attach(state: ServerState, successor: string, last: number): Next {
  const { history, configuration, self } = state;
  const skips = self.flaws.includes('no-resend');
  const after = skips ? lastSeq(state) : last;
  const attached = { epoch: configuration.epoch, after, updates: skips ? [] : updatesAfter(history, last) };
  return [{ ...state, attaching: null }, [send(successor, 'Attached', attached)]];
}

/** The predecessor of this epoch has sent what was missing: from now on this server takes part. */
export function handleAttached(state: ServerState, { from, payload, reading }: Of<'Attached'>): Next {
  const { configuration, self } = state;
  const expected = payload.epoch === configuration.epoch && from === predecessorOf(configuration, self.id);
  if (!expected || isSynced(state)) return [state, []];
  const now = reading.monotonic;
  const lacking = payload.updates.filter(({ seq }) => seq > lastSeq(state));
  const [filled, effects] = andThen(
    [{ ...state, skippedTo: self.flaws.includes('no-resend') ? payload.after : 0 }, []],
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
      (one) => (successor === undefined && lastSeq(one) > one.acked ? markClean(one, lastSeq(one)) : tellUp(one)),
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

/** The value that a reader may see: the newest that has reached the tail. */
export function committedValue(
  { objects, acked }: ServerState,
  key: string,
): { version: number; value: string | null } {
  const update = cleanOf(objects, key, acked);
  return { version: update?.version ?? 0, value: update?.value ?? null };
}
