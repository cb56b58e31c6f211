/** A server's place: it takes on what the control plane decides, keeps its lease, and comes back as one that has to copy first. */
import { andThen, type Effect, PersistentVector, type WithReading } from '../../toolkit.ts';
import { chainOf, predecessorOf, tailOf } from './configuration.ts';
import { type Of, send, step } from './messages.ts';
import { objectsOf } from './objects.ts';
import { copyOf, isSynced, lastSeq, leaseOf, type Next, placeOf, type ServerState } from './state.ts';
import { resend, sync } from './updates.ts';

/** At its start: a sign of life. */
export function announce(state: ServerState): Next {
  return [state, heartbeats(state, state.movedAt)];
}

function heartbeats({ self, configuration, synced, ready }: ServerState, now: number): readonly Effect[] {
  const heartbeat = { epoch: configuration.epoch, synced, ready, sentAt: now };
  return self.controllers.map((controller) => send(controller, 'Heartbeat', heartbeat));
}

/** A sign of life, and again whatever was asked or sent and may have been lost. */
export function sendHeartbeat(state: ServerState, { reading }: WithReading): Next {
  const now = reading.monotonic;
  return andThen([state, heartbeats(state, now)], [(one) => resend(one, now), askAgain]);
}

function askAgain(state: ServerState): Next {
  const { configuration, self, ready } = state;
  const { epoch } = configuration;
  if (epoch === 0 || isSynced(state)) return [state, []];
  const predecessor = predecessorOf(configuration, self.id);
  if (predecessor !== undefined) return [state, [send(predecessor, 'Attach', { epoch, last: lastSeq(state) })]];
  const tail = tailOf(configuration);
  if (placeOf(state) !== 'outside' || tail === undefined || ready === epoch) return [state, []];
  return [state, [send(tail, 'Fetch', { epoch })]];
}

/** A later epoch than its own: told by the control plane, or by a server that refused an older one. */
export function isNewer({ configuration }: ServerState, { payload }: Of<'Configure' | 'Refused'>): boolean {
  return payload.epoch > configuration.epoch;
}

/**
 * A new epoch: nothing of an older one is taken from now on. The head has by definition all there is; everybody else
 * asks its predecessor; who is left out has to copy everything, for it may hold what nobody else has.
 */
export function adopt(state: ServerState, { payload, reading }: Of<'Configure' | 'Refused'>): Next {
  const outside = placeOf({ ...state, configuration: payload }) === 'outside';
  const adopted: ServerState = {
    ...state,
    configuration: payload,
    synced: outside ? 0 : state.synced,
    ahead: [],
    ready: 0,
    attaching: state.attaching?.epoch === payload.epoch ? state.attaching : null,
    asking: [],
  };
  const told = [step('configure', { epoch: payload.epoch, chain: chainOf(payload) })];
  const leads = !outside && predecessorOf(payload, state.self.id) === undefined;
  return andThen([adopted, told], [(one) => (leads ? sync(one, reading.monotonic) : askAgain(one))]);
}

/** The lease runs from the moment at which the heartbeat that is answered was sent. */
export function handleAlive(state: ServerState, { payload }: Of<'Alive'>): Next {
  const leaseUntil = Math.max(state.leaseUntil, payload.sentAt + leaseOf(state.self.options));
  if (leaseUntil === state.leaseUntil) return [state, []];
  const next = copyOf(state);
  next.leaseUntil = leaseUntil;
  return [next, []];
}

/** As tail: whoever wants to join gets all that is here, which is all that is committed. */
export function handleFetch(state: ServerState, { from, payload }: Of<'Fetch'>): Next {
  const { configuration, history } = state;
  if (payload.epoch < configuration.epoch) return [state, [send(from, 'Refused', configuration)]];
  const place = placeOf(state);
  const serves = payload.epoch === configuration.epoch && isSynced(state) && (place === 'tail' || place === 'alone');
  return [state, serves ? [send(from, 'State', { epoch: configuration.epoch, updates: history.slice(0) })] : []];
}

/** Outside: the tail's history replaces this server's own. The control plane hears of it with the next heartbeat. */
export function handleState(state: ServerState, { payload, reading }: Of<'State'>): Next {
  const { epoch } = state.configuration;
  if (payload.epoch !== epoch || placeOf(state) !== 'outside' || state.ready === epoch) return [state, []];
  const history = PersistentVector.of(payload.updates);
  const last = payload.updates.at(-1)?.seq ?? 0;
  const copied = { ...state, history, acked: last, objects: objectsOf(history), skippedTo: 0, ready: epoch };
  return [copied, [step('copy', { epoch, last }), ...heartbeats(copied, reading.monotonic)]];
}
