/** Executing committed requests in the order of their numbers (§4.2), and checkpoints (§4.3). */

import { applyEntry, type Command } from '../../smr/algorithm/state-machine.ts';
import { andThen, type Effect, type ProcessId } from '../../toolkit.ts';
import { type Entry, type Of, send, step } from './messages.ts';
import { quorumOf } from './quorums.ts';
import { type Next, type Replica, slotOf, toOthers, withItem, withSlot } from './state.ts';

export function isExecuted({ machine }: Pick<Replica, 'machine'>, { client, request }: Command): boolean {
  return request <= (machine.sessions.get(client)?.request ?? 0);
}

/** The reply to a request, if it is the last one of its client that was executed. */
export function replyTo({ machine, view, self }: Replica, { client, request }: Command): readonly Effect[] {
  const session = machine.sessions.get(client);
  return session?.request === request ? [send(client, 'Reply', { view, replica: self.id, ...session })] : [];
}

export function commit(state: Replica, { seq, command }: Entry): Next {
  if (slotOf(state, seq).committed !== null) return [state, []];
  const next = withSlot(state, seq, { committed: { seq, command }, commits: [] });
  const ready: Entry[] = [];
  for (let one = slotOf(next, next.executed + 1).committed; one !== null; one = slotOf(next, one.seq + 1).committed)
    ready.push(one);
  return andThen(
    [next, []],
    ready.flatMap((entry) => [(one: Replica) => execute(one, entry), announceCheckpoint]),
  );
}

/** A request can get two numbers. The client's session makes sure that it takes effect once. */
function execute(state: Replica, entry: Entry): Next {
  const { seq, command } = entry;
  const machine =
    command === null ? state.machine : applyEntry(state.machine, command, seq, !isExecuted(state, command)).state;
  const pending = state.pending.filter((one) => !isExecuted({ machine }, one));
  const next = { ...state, executed: seq, executedIn: state.view, machine, pending };
  return [next, [step('execute', entry), ...(command === null ? [] : replyTo(next, command))]];
}

function announceCheckpoint(state: Replica): Next {
  const { executed: seq, checkpoint, self } = state;
  if (seq % self.options.checkpointEvery !== 0 || seq <= checkpoint) return [state, []];
  const effects = toOthers(state, (to) => send(to, 'Checkpoint', { seq }));
  return andThen([state, effects], (next) => countCheckpoint(next, self.id, seq));
}

export function countCheckpoint(state: Replica, replica: ProcessId, seq: number): Next {
  if (state.checkpoints.some((one) => one.replica === replica && one.seq >= seq)) return [state, []];
  const checkpoints = withItem(state.checkpoints, { replica, seq });
  const stable = checkpoints.map((one) => one.seq).sort((a, b) => b - a)[quorumOf(state.self) - 1] ?? 0;
  const next = { ...state, checkpoints };
  return stable > state.checkpoint ? adoptCheckpoint(next, stable) : [next, []];
}

/** A replica that is behind its stable checkpoint fetches what it has missed. */
export function adoptCheckpoint(state: Replica, seq: number): Next {
  const { executed } = state;
  const checkpoint = Math.max(seq, state.checkpoint);
  const noted = seq > state.checkpoint ? [step('stable', { seq })] : [];
  const fetches = executed < checkpoint ? toOthers(state, (to) => send(to, 'Fetch', { executed, checkpoint })) : [];
  return [{ ...state, checkpoint }, [...noted, ...fetches]];
}

export function sendState(state: Replica, { from, payload: { executed, checkpoint } }: Of<'Fetch'>): Next {
  if (state.executed < checkpoint) return [state, []];
  const entries = state.log.slice(executed + 1, checkpoint + 1).flatMap((slot) => slot?.committed ?? []);
  return [state, [send(from, 'State', { entries })]];
}

export function catchUp(state: Replica, { payload }: Of<'State'>): Next {
  return andThen(
    [state, []],
    payload.entries.map((entry) => (next) => commit(next, entry)),
  );
}
