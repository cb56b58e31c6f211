/** What a replica holds. */

import { type Command, EMPTY, type State } from '../../smr/algorithm/state-machine.ts';
import { type Effect, PersistentVector, type ProcessId, type Reaction } from '../../toolkit.ts';
import type { Entry, Proposal, ViewChange } from './messages.ts';
import type { Input } from './options.ts';
import { primaryOf } from './quorums.ts';

export type Vote = Proposal & { readonly replica: ProcessId };

/** What a replica knows about one sequence number. */
export interface Slot {
  /** The last pre-prepare that it accepted. */
  readonly proposal: Proposal | null;
  /** A pre-prepare that overtook the NewView of its view. */
  readonly early: Proposal | null;
  /** Each replica's latest vote, until a quorum is complete. Votes can arrive before their proposal or view. */
  readonly prepares: readonly Vote[];
  readonly commits: readonly Vote[];
  /** The prepared certificate of the highest view. */
  readonly prepared: Proposal | null;
  readonly committed: Entry | null;
}

export interface Replica {
  readonly self: Pick<Input, 'id' | 'processes' | 'options' | 'rules'>;
  readonly view: number;
  /** It has asked for `view`, which has not started yet. */
  readonly isChanging: boolean;
  readonly log: PersistentVector<Slot | undefined>;
  /** The last sequence number that it gave out as the primary. */
  readonly assigned: number;
  readonly executed: number;
  /** The view in which it last executed a request. */
  readonly executedIn: number;
  readonly machine: State;
  /** Each client's latest request that is not executed, oldest first. */
  readonly pending: readonly Command[];
  /** Each replica's latest ViewChange, for views that have not started here. */
  readonly viewChanges: readonly ViewChange[];
  /** Each replica's latest checkpoint, and the last one that a quorum has reached. */
  readonly checkpoints: readonly { readonly replica: ProcessId; readonly seq: number }[];
  readonly checkpoint: number;
  /** What the running view timer waits for. */
  readonly awaited: string | null;
}

export type Next = Reaction<Replica>;

const EMPTY_SLOT: Slot = { proposal: null, early: null, prepares: [], commits: [], prepared: null, committed: null };

export function create({ id, processes, options, rules }: Input): Replica {
  return {
    self: { id, processes, options, rules },
    view: 0,
    isChanging: false,
    log: PersistentVector.empty(),
    assigned: 0,
    executed: 0,
    executedIn: 0,
    machine: EMPTY,
    pending: [],
    viewChanges: [],
    checkpoints: [],
    checkpoint: 0,
    awaited: null,
  };
}

export function isPrimary({ self, view }: Replica): boolean {
  return primaryOf(self.processes, view) === self.id;
}

export function slotOf({ log }: Replica, seq: number): Slot {
  return log.get(seq) ?? EMPTY_SLOT;
}

export function withSlot(state: Replica, seq: number, change: Partial<Slot>): Replica {
  return { ...state, log: state.log.set(seq, { ...slotOf(state, seq), ...change }) };
}

/** The slots above the stable checkpoint. */
export function openSlots({ log, checkpoint }: Replica): readonly Slot[] {
  return log.slice(checkpoint + 1).filter((slot) => slot !== undefined);
}

/** Replaces a replica's item. The list is sorted, so that `verify` sees one state for all orders of arrival. */
export function withItem<Item extends { readonly replica: ProcessId }>(list: readonly Item[], item: Item): Item[] {
  return [...list.filter(({ replica }) => replica !== item.replica), item].sort((a, b) =>
    a.replica < b.replica ? -1 : 1,
  );
}

export function toOthers({ self }: Replica, message: (to: ProcessId) => Effect): readonly Effect[] {
  return self.processes.filter((id) => id !== self.id).map(message);
}
