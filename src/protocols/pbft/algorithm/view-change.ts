/** Replacing the primary (§4.4), and the rules that keep replicas in the same view (§4.5.2). */
import { andThen, cancelTimer, startTimer } from '../../toolkit.ts';
import { adoptCheckpoint } from './execution.ts';
import {
  isSameCommand,
  isSameProposal,
  type NewView,
  type Of,
  type Proposal,
  send,
  step,
  type ViewChange,
} from './messages.ts';
import { accept, order } from './phases.ts';
import { primaryOf, quorumOf, rule } from './quorums.ts';
import { isPrimary, type Next, openSlots, type Replica, toOthers, withItem } from './state.ts';

const MAX_DOUBLINGS = 10;

/** From now on the replica votes in no earlier view, so its certificates are complete. */
export function askForView(state: Replica, view: number, reason: 'timeout' | 'others'): Next {
  const prepared = openSlots(state).flatMap((slot) => slot.prepared ?? []);
  const own = { view, replica: state.self.id, checkpoint: state.checkpoint, prepared };
  const effects = [step('view-change', { view, reason }), ...toOthers(state, (to) => send(to, 'ViewChange', own))];
  return andThen<Replica>([{ ...state, view, isChanging: true }, effects], (next) => countViewChange(next, own));
}

export const joinsOthers = rule('joins', {
  says: 'It asks too if more than f replicas do, because one of them is loyal.',
  source: 'Castro, Liskov 1999, §4.5.2',
  facts: ['ahead', 'f'],
  is: 'ahead > f',
});

export const hasEnoughCalls = rule('enough-calls', {
  says: 'The new primary starts its view once a quorum has asked for it.',
  source: 'Castro, Liskov 1999, §4.4',
  facts: ['calls', 'quorum', 'f'],
  is: 'calls >= quorum',
});

export function countViewChange(state: Replica, one: ViewChange): Next {
  const isKnown = state.viewChanges.some(({ replica, view }) => replica === one.replica && view >= one.view);
  if (isKnown || hasStarted(state, one.view)) return [state, []];
  const viewChanges = withItem(state.viewChanges, one).filter(({ view }) => view >= state.view);
  const next = { ...state, viewChanges };
  const ahead = viewChanges.map(({ view }) => view).filter((view) => view > state.view);
  if (ahead.length > 0 && joinsOthers(state.self, { ahead: ahead.length }))
    return askForView(next, Math.min(...ahead), 'others');
  const current = viewChanges.filter(({ view }) => view === state.view);
  const starts = isPrimary(state) && state.isChanging && hasEnoughCalls(state.self, { calls: current.length });
  return starts ? startView(next, current) : [next, []];
}

function hasStarted(state: Replica, view: number): boolean {
  return view < state.view || (view === state.view && !state.isChanging);
}

function latestCheckpoint(viewChanges: readonly ViewChange[]): number {
  return Math.max(...viewChanges.map(({ checkpoint }) => checkpoint));
}

/** For each number above the checkpoint: the request that was prepared in the highest view, or else a no-op. */
export function proposalsFor(view: number, viewChanges: readonly ViewChange[]): readonly Proposal[] {
  const first = latestCheckpoint(viewChanges) + 1;
  const highest: (Proposal | undefined)[] = [];
  for (const one of viewChanges.flatMap(({ prepared }) => prepared))
    if (one.seq >= first && one.view > (highest[one.seq - first]?.view ?? -1)) highest[one.seq - first] = one;
  return Array.from(highest, (one, index) => ({ view, seq: first + index, command: one?.command ?? null }));
}

/** The new primary repeats what was prepared, and then orders the other requests that it knows. */
function startView(state: Replica, viewChanges: readonly ViewChange[]): Next {
  const { view } = state;
  const proposals = proposalsFor(view, viewChanges);
  const newView = { view, viewChanges, proposals };
  const kept = proposals.filter(({ command }) => command !== null).length;
  const effects = [step('new-view', { view, kept }), ...toOthers(state, (to) => send(to, 'NewView', newView))];
  const others = state.pending.filter((one) => !proposals.some(({ command }) => isSameCommand(command, one)));
  const assigned = Math.max(state.checkpoint, latestCheckpoint(viewChanges) + proposals.length);
  return andThen(
    [{ ...state, assigned }, effects],
    [(next) => enterView(next, newView), ...others.map((command) => (next: Replica) => order(next, command))],
  );
}

/** A backup does not trust the new primary: it computes the proposals again. */
export function handleNewView(state: Replica, { from, payload }: Of<'NewView'>): Next {
  const { view, viewChanges, proposals } = payload;
  if (from !== primaryOf(state.self.processes, view) || hasStarted(state, view)) return [state, []];
  const due = proposalsFor(view, viewChanges);
  const isValid =
    hasEnoughCalls(state.self, { calls: viewChanges.length }) &&
    due.length === proposals.length &&
    due.every((one, index) => isSameProposal(one, proposals[index]));
  return isValid ? enterView(state, payload) : [state, [step('reject', { view })]];
}

function enterView(state: Replica, { view, viewChanges, proposals }: NewView): Next {
  const later = state.viewChanges.filter((one) => one.view > view);
  const early = openSlots(state).flatMap((slot) => (slot.early?.view === view ? slot.early : []));
  return andThen(
    adoptCheckpoint({ ...state, view, isChanging: false, viewChanges: later }, latestCheckpoint(viewChanges)),
    [...proposals, ...early].map((proposal) => (next) => accept(next, proposal)),
  );
}

/** A replica waits for its oldest request. In a view change, it waits for the view once a quorum has asked. */
function awaitedBy(state: Replica): string | null {
  const { view, viewChanges, pending, machine, self } = state;
  if (state.isChanging) return viewChanges.length >= quorumOf(self) ? `view ${view}` : null;
  const [oldest] = pending;
  if (oldest === undefined) return null;
  // Only progress restarts the timer: a client that gives up and sends its next request does not.
  return `${oldest.client} after request ${machine.sessions.get(oldest.client)?.request ?? 0} in view ${view}`;
}

/** Starts the view timer again whenever the replica waits for something else. */
export function updateTimer(state: Replica): Next {
  const awaited = awaitedBy(state);
  if (awaited === state.awaited) return [state, []];
  const doublings = Math.min(Math.max(0, state.view - state.executedIn - 1), MAX_DOUBLINGS);
  // In the paper the primary has no timer. After lost messages, though, the others may be waiting for its ViewChange.
  const factor = isPrimary(state) && !state.isChanging ? 2 : 1;
  const delay = factor * state.self.options.viewTimeout * (1 << doublings);
  return [{ ...state, awaited }, [awaited === null ? cancelTimer('viewTimeout') : startTimer('viewTimeout', delay)]];
}
