/** What clients, servers and the control plane say to each other, and the steps that they record. */

import { peerMessages, peerSteps } from '../../raft/algorithm/embedded.ts';
import type { EventsOf, OperationKind, ProcessId, WithReading } from '../../toolkit.ts';
import { count, listOf, message, operationText, vocabularyOf } from '../../toolkit.ts';
import type { Configuration } from './configuration.ts';

/** What a client asks for; `request` counts its operations, so that a retry is known as one. */
export type Command = {
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string | null;
  /** cas: what must be there; null: nothing written yet. */
  readonly expected: string | null;
  readonly client: ProcessId;
  readonly request: number;
};

/**
 * One object's next version, as the head has ordered it. `value` is what the object holds from then on, so that
 * applying it needs nothing else; a cas that failed writes again what was there.
 */
export type Update = {
  /** Place in the head's order, from 1. */
  readonly seq: number;
  readonly key: string;
  /** Counts the updates of this key, from 1. */
  readonly version: number;
  readonly value: string | null;
  readonly result: string | boolean | null;
  readonly client: ProcessId;
  readonly request: number;
};

/** `sentAt`: the server's own clock, echoed in the answer; `ready`: the epoch whose tail it has copied, 0 for none. */
export type Heartbeat = {
  readonly epoch: number;
  /** The last epoch in which it had all that its predecessor had. */
  readonly synced: number;
  readonly ready: number;
  readonly sentAt: number;
};

type OfEpoch = { readonly epoch: number };
export type Attach = OfEpoch & { readonly last: number };
export type Query = OfEpoch & { readonly key: string; readonly client: ProcessId; readonly request: number };

/** `done` false: not here, or not now; what the server knows of the chain. */
export type Reply =
  | { readonly request: number; readonly done: true; readonly result: string | boolean | null }
  | { readonly request: number; readonly done: false; readonly configuration: Configuration };

export const messages = {
  Update: message<OfEpoch & { readonly update: Update }>({
    tone: 'seeking',
    caption: ({ update: { key, value } }) => `${key}=${value}`,
  }),
  /** All up to and including `seq` has reached the tail. */
  Ack: message<OfEpoch & { readonly seq: number }>({
    title: 'Acknowledgement',
    reply: true,
    tone: 'leading',
    caption: () => 'ack',
  }),
  /** To the predecessor of a new epoch: what is the last update that you need not send me. */
  Attach: message<Attach>({ tone: 'seeking', caption: ({ last }) => `have up to ${last}` }),
  /** What came after update `after`. */
  Attached: message<OfEpoch & { readonly after: number; readonly updates: readonly Update[] }>({
    title: 'What was missing',
    reply: true,
    tone: 'seeking',
    caption: ({ updates }) => count(updates.length, 'update'),
  }),
  /** From one that is outside to the tail: send me all that you have. */
  Fetch: message<OfEpoch>({ tone: 'seeking' }),
  State: message<OfEpoch & { readonly updates: readonly Update[] }>({
    reply: true,
    tone: 'seeking',
    caption: () => 'committed data',
  }),
  Heartbeat: message<Heartbeat>({ routine: () => true }),
  /** Answers the heartbeat sent at `sentAt`: the lease runs from then. */
  Alive: message<{ readonly sentAt: number }>({
    title: 'Lease',
    reply: true,
    caption: () => 'lease',
    routine: () => true,
  }),
  Configure: message<Configuration>({
    title: 'Configuration',
    tone: 'seeking',
    caption: ({ epoch }) => `epoch ${epoch}`,
  }),
  /** That was of an old epoch: this is the chain now. */
  Refused: message<Configuration>({ title: 'Refusal', reply: true, caption: ({ epoch }) => `no: epoch ${epoch}` }),
  /** CRAQ: which version of this object is committed; for the read that `client` asked as `request`. */
  Query: message<Query>({
    title: 'Version query',
    tone: 'following',
    caption: ({ key }) => `which ${key} is committed?`,
  }),
  Version: message<Query & { readonly version: number }>({
    reply: true,
    tone: 'following',
    caption: ({ version }) => `version ${version}`,
  }),
  ...peerMessages,
  /** A client asks the control plane for the chain. */
  Locate: message<Record<string, never>>({ caption: () => 'which chain?' }),
  Request: message<Command>({
    caption: (command) => `${command.op === 'write' ? 'write ' : ''}${describeCommand(command)}`,
  }),
  Reply: message<Reply>({
    reply: true,
    caption: (reply) => (reply.done ? (reply.result === null ? 'done' : `value is ${reply.result}`) : 'not here'),
  }),
};

type Place = OfEpoch & { readonly last: number };
type Versioned = { readonly key: string; readonly version: number };
type Taken = Versioned & { readonly value: string | null; readonly state: 'dirty' | 'clean'; readonly seq: number };
export type Read = Versioned & { readonly served: 'local' | 'tail' };
export type Announced = OfEpoch & { readonly chain: readonly ProcessId[] };

export const steps = {
  ...peerSteps,
  configure: (who: ProcessId, { epoch, chain }: Announced) => `${who} takes on epoch ${epoch}: ${chain.join(' → ')}`,
  sync: (who: ProcessId, { epoch, last }: Place) =>
    `${who} is ready for epoch ${epoch}${last > 0 ? `, after update ${last}` : ''}`,
  copy: (who: ProcessId, { last }: Place) => `${who} has copied the tail, up to update ${last}`,
  update: (who: ProcessId, { key, version, value, state }: Taken) =>
    `${who} takes version ${version} of ${key}: ${value ?? 'nothing'} (${state})`,
  clean: (who: ProcessId, { key, version }: Versioned & { readonly seq: number }) =>
    `${who} marks version ${version} of ${key} as clean`,
  query: (who: ProcessId, { key }: { readonly key: string }) =>
    `${who} asks the tail which version of ${key} is committed`,
  read: (who: ProcessId, { key, version, served }: Read) =>
    served === 'local'
      ? `${who} answers a read of ${key} by itself: version ${version}`
      : `${who} answers a read of ${key} with version ${version}`,
};

export type ChainEvent = EventsOf<typeof messages> & WithReading;
export type Of<Type extends ChainEvent['type']> = Extract<ChainEvent, { type: Type }>;
export const { send, step, detailOf, lastReceived, lastSent, lastStep, messageOf, payloadAt, stepAt, stepsIn } =
  vocabularyOf(messages, steps);

/** A request as figures show it. */
export function describeCommand(command: Pick<Command, 'op' | 'key' | 'value' | 'expected'>): string {
  return operationText({ ...command, value: command.value ?? '' });
}

export function pairText({ key, value }: Pick<Update, 'key' | 'value'>): string {
  return `${key}=${value ?? 'nothing'}`;
}

export function updatesText(updates: readonly Update[]): string {
  return updates.length > 2 ? count(updates.length, 'write') : listOf(updates.map(pairText));
}
