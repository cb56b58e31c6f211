/** What a server holds. Each server is acceptor and learner, and may become the leader (Paxos Made Simple, §3). */

import type { Ballot } from '../../consensus/algorithm/ballot.ts';
import { EMPTY, type State } from '../../smr/algorithm/state-machine.ts';
import { PersistentMap, PersistentVector, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import type { Entry, Proposal } from './messages.ts';
import type { Input } from './options.ts';

export interface Server {
  readonly self: Pick<Input, 'id' | 'seed' | 'options' | 'rules'> & { readonly peers: readonly ProcessId[] };
  /** One promise covers all slots. A candidate or leader has promised its own ballot, so it never reuses one. */
  readonly promised: Ballot | null;
  /** Indexed by slot, with gaps. */
  readonly accepted: PersistentVector<Proposal | undefined>;
  readonly chosen: PersistentVector<Entry | undefined>;
  /** The slots up to this one are chosen and applied to `machine`. */
  readonly applied: number;
  readonly machine: State;
  /** A candidate's promises in order of arrival, its own first. */
  readonly promises: readonly { readonly from: ProcessId; readonly accepted: readonly Proposal[] }[];
  /** The leader's next free slot, and what it was at the last heartbeat. */
  readonly next: number;
  readonly nextAtHeartbeat: number;
  /** By slot: the servers that have accepted the leader's proposal. */
  readonly votes: PersistentMap<readonly ProcessId[]>;
  /** By client: the request that this server has proposed and must answer, or 0. */
  readonly waiting: PersistentMap<number>;
}

export type Next = Reaction<Server>;

export const rule = rulesOver(({ self }: Server) => self.rules, {
  ballot: ['ballot', 'the ballot in the message'],
  promised: ['ballot', 'the ballot that this server has promised', ({ promised }) => promised],
  promises: ['number', 'the servers that have promised, itself included', ({ promises }) => promises.length],
  accepts: ['number', 'the servers that have accepted, itself included'],
  servers: ['number', 'all servers', ({ self }) => self.peers.length + 1],
  reported: ['ballot', 'the ballot of a reported proposal'],
  kept: ['ballot', 'the ballot of the report kept so far for that slot'],
  request: ['number', 'the number of this request'],
  last: ['number', 'the number of the client’s last applied request, or 0'],
});

export const DURABLE = ['promised', 'accepted', 'chosen', 'applied', 'machine'] as const;

/** The fields that belong to one ballot of this server. */
export const NO_BALLOT: Omit<Server, 'self' | (typeof DURABLE)[number]> = {
  promises: [],
  next: 0,
  nextAtHeartbeat: 0,
  votes: PersistentMap.empty(),
  waiting: PersistentMap.empty(),
};

/** The most slots that one catch-up or one retransmission covers. */
export const BATCH = 32;

export function create({ id, seed, options, rules, processes }: Input): Server {
  return {
    self: { id, seed, options, rules, peers: processes.filter((other) => other !== id) },
    promised: null,
    accepted: PersistentVector.empty(),
    chosen: PersistentVector.empty(),
    applied: 0,
    machine: EMPTY,
    ...NO_BALLOT,
  };
}

export function majorityOf(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/** The slots from `first` up to, not including, `end`. */
export function slotsBetween(first: number, end: number): readonly number[] {
  return Array.from({ length: Math.max(0, end - first) }, (_, index) => first + index);
}

/** The slots after the applied ones and before `end` for which the server knows no chosen value. */
export function openSlots({ applied, chosen }: Server, end: number): readonly number[] {
  return slotsBetween(applied + 1, end).filter((slot) => chosen.get(slot) === undefined);
}
