/** What one server of the chain knows, and which of it its rules can read. */
import type { ProcessId, ProcessInput, Reaction, RuleChanges, Writable } from '../../toolkit.ts';
import { present, rulesOver } from '../../toolkit.ts';
import {
  type Configuration,
  isController,
  type Position,
  positionOf,
  successorOf,
  UNCONFIGURED,
} from './configuration.ts';
import type { Attach, Query, Update } from './messages.ts';
import { type History, NO_HISTORY, type Objects, objectsOf } from './objects.ts';
import { type ChainOptions, withOtherSide } from './options.ts';

/** Survives a crash: it is written before anybody hears of it. */
export interface Stable {
  readonly history: History;
  /** The last update known to have reached the tail, by `seq`: what comes after it is in process. */
  readonly acked: number;
  readonly configuration: Configuration;
  /** The last epoch in which this server had all that its predecessor had; 0: none since it was last outside. */
  readonly synced: number;
}

export interface ServerState extends Stable {
  readonly self: {
    readonly id: ProcessId;
    readonly controllers: readonly ProcessId[];
    /** CRAQ: every server of the chain answers reads. */
    readonly readsAnywhere: boolean;
    readonly options: ChainOptions;
    readonly rules: RuleChanges;
  };
  readonly objects: Objects;
  /** Updates that overtook an earlier one, by `seq`. */
  readonly ahead: readonly Update[];
  /** Set only without the rule `gets-missing`: up to here the predecessor believes that everything has arrived. */
  readonly skippedTo: number;
  /** Outside: the epoch whose tail was copied; 0: none. */
  readonly ready: number;
  /** Its own clock's reading until which the control plane will not take it out of the chain. */
  readonly leaseUntil: number;
  /** Reading when an acknowledgement came or the updates in process were sent last. */
  readonly movedAt: number;
  /** What the successor asked for before this server knew the epoch or was synced itself. */
  readonly attaching: Attach | null;
  /** CRAQ: reads that wait for the tail to say which version is committed. */
  readonly asking: readonly Query[];
}

/** State in, state and consequences out. */
export type Next = Reaction<ServerState>;
export type ServerInput = ProcessInput<ChainOptions, Stable>;

export function createServer(input: ServerInput, readsAnywhere: boolean): ServerState {
  const { id, processes, rules, stable, reading } = input;
  return {
    self: { id, controllers: processes.filter(isController), readsAnywhere, options: withOtherSide(input), rules },
    history: NO_HISTORY,
    acked: 0,
    configuration: UNCONFIGURED,
    synced: 0,
    objects: objectsOf(stable?.history ?? NO_HISTORY),
    ahead: [],
    skippedTo: 0,
    ready: 0,
    leaseUntil: 0,
    movedAt: reading.monotonic,
    attaching: null,
    asking: [],
  };
}

/** To change, and written out, as most messages change it (docs/dev/adr/statecharts.md). */
export function copyOf(state: ServerState): Writable<ServerState> {
  return {
    self: state.self,
    history: state.history,
    acked: state.acked,
    configuration: state.configuration,
    synced: state.synced,
    objects: state.objects,
    ahead: state.ahead,
    skippedTo: state.skippedTo,
    ready: state.ready,
    leaseUntil: state.leaseUntil,
    movedAt: state.movedAt,
    attaching: state.attaching,
    asking: state.asking,
  };
}

/** Whatever the options say, a lease has run out by the time at which its server is given up. */
export function leaseOf({ lease, detectAfter }: Pick<ChainOptions, 'lease' | 'detectAfter'>): number {
  return Math.min(lease, Math.floor((detectAfter * 2) / 3));
}

export function lastSeq({ history }: Pick<Stable, 'history'>): number {
  return history.get(history.length - 1)?.seq ?? 0;
}

/** The last update that this server need not be sent any more. It is past the end only if updates were skipped. */
export function reached(state: ServerState): number {
  return Math.max(lastSeq(state), state.skippedTo);
}

/** What this server has and the tail is not known to have: what must be sent again if the successor fails (Sent in the paper). */
export function inProcess({ history, acked }: Pick<Stable, 'history' | 'acked'>): readonly Update[] {
  return updatesAfter(history, acked);
}

export function updatesAfter(history: History, seq: number): readonly Update[] {
  let first = history.length;
  while (first > 0 && present(history.get(first - 1), 'update').seq > seq) first -= 1;
  return history.slice(first);
}

export function placeOf({ configuration, self }: ServerState): Position {
  return positionOf(configuration, self.id);
}

/** Whether it has all that its predecessor had when this epoch began: before, it neither acknowledges nor answers. */
export function isSynced({ synced, configuration }: ServerState): boolean {
  return configuration.epoch > 0 && synced === configuration.epoch;
}

export function successorIn({ configuration, self }: ServerState): ProcessId | undefined {
  return successorOf(configuration, self.id);
}

export const POSITION = 'the server’s position in the chain; the head has 1';
export const SERVERS = 'the number of servers in the chain';

export function positionIn({ configuration, self }: ServerState): number {
  return configuration.members.findIndex(({ id }) => id === self.id) + 1;
}

/** The facts that a server's rules can read. */
export const rule = rulesOver(({ self }: ServerState) => self.rules, {
  position: ['number', POSITION, positionIn],
  servers: ['number', SERVERS, ({ configuration }) => configuration.members.length],
  request: ['number', 'the number that the client gave this request'],
  lastRequest: ['number', 'the number of the client’s last write that this server has; 0 if none'],
  epoch: ['number', 'the epoch in the message'],
  myEpoch: ['number', 'the epoch of the chain that this server knows', ({ configuration }) => configuration.epoch],
  syncedEpoch: ['number', 'the last epoch in which this server caught up', ({ synced }) => synced],
  seq: ['number', 'the update’s sequence number'],
  myLastSeq: ['number', 'the sequence number that this server has reached', reached],
  waited: ['time', 'how long this server has waited for an ack'],
  timeout: ['time', 'the resend timeout', ({ self }) => self.options.resend],
  now: ['time', 'the time on this server’s clock'],
  leaseUntil: ['time', 'the end of this server’s lease', ({ leaseUntil }) => leaseUntil],
  newest: ['number', 'this server’s newest version of the object; 0 if none'],
  clean: ['number', 'this server’s newest clean version of the object; 0 if none'],
  version: ['number', 'the version that this server has picked'],
  tailVersion: ['number', 'the version that the tail names'],
});
