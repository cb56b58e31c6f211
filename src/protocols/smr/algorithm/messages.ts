/** What clients, replicas and the sequencer say to each other. */

import type { EventsOf, OperationKind, ProcessId } from '../../toolkit.ts';
import { message, operationText, vocabularyOf } from '../../toolkit.ts';
import * as strings from '../strings.ts';

/** What a client wants done; client and request name it for good. */
export type Command = {
  readonly client: ProcessId;
  readonly request: number;
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string | null;
};
/** A command in the log. `time` was read once, by the sequencer: replicas that need a time take this one. */
export type Entry = Command & { readonly time: number };
/** The entries after the first `after`. */
export type Entries = { readonly after: number; readonly entries: readonly Entry[] };

export const messages = {
  Request: message<Command>({ caption: commandText }),
  Reply: message<{ readonly request: number; readonly result: string | null }>({
    reply: true,
    caption: ({ result }) => (result === null ? strings.done : strings.resultIs(result)),
  }),
  Order: message<Command>({ tone: 'seeking', caption: (command) => strings.forward(commandText(command)) }),
  Entries: message<Entries>({
    reply: true,
    tone: 'leading',
    caption: ({ after, entries }) => {
      const [first] = entries;
      return entries.length === 1 && first !== undefined
        ? strings.oneEntry(after + 1, commandText(first))
        : strings.entries(after + 1, after + entries.length);
    },
  }),
  Fetch: message<{ readonly after: number }>({
    tone: 'following',
    caption: ({ after }) => strings.after(after),
    routine: () => true,
  }),
};

export type Applied = {
  readonly index: number;
  readonly command: string;
  readonly what: string;
  /** false: it had been applied before, and was only answered again. */
  readonly effective: boolean;
  readonly replayed: boolean;
  /** Digests of the log so far and of the state after it. */
  readonly log: string;
  readonly state: string;
};

export const steps = {
  append: (who: ProcessId, { index, command }: { readonly index: number; readonly command: string }) =>
    strings.appends(who, command, index),
  apply: (who: ProcessId, { index, command, what, effective, replayed }: Applied) =>
    effective ? strings.applies(who, replayed, index, what) : strings.alreadyApplied(who, command, index),
  'give-up': (who: ProcessId) => strings.givesUp(who),
};

export type ReplicaEvent = EventsOf<typeof messages>;
export type Of<Type extends ReplicaEvent['type']> = Extract<ReplicaEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, payloadAt } = vocabularyOf(messages, steps);

export function nameOf({ client, request }: Pick<Command, 'client' | 'request'>): string {
  return `${client}/${request}`;
}

/** `x=1`, `read x`. In protocols that build on this one, null is a no-op. */
export function commandText(command: Command | null): string {
  return command === null ? 'no-op' : operationText({ op: command.op, key: command.key, value: command.value ?? '' });
}

/** Two requests for the same write are different commands. */
export function isSameCommand(a: Command | null, b: Command | null): boolean {
  return a?.client === b?.client && a?.request === b?.request;
}
