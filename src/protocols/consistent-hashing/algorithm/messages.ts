/** What the controller, servers and clients say to each other, and the steps that they record. */
import { count, type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import type { Change } from './placement.ts';

/** `requests` has the last write of each client. It moves with the key, so that a retry is not applied twice. */
export type Entry = {
  readonly key: string;
  readonly value: string;
  readonly requests: Readonly<Record<ProcessId, number>>;
};
type Request = { readonly request: number };
export type Epoch = { readonly epoch: number };
export type Access = { readonly key: string; readonly value: string | null };
export type Keys = { readonly keys: readonly string[] };

/** `add S4` or `remove S2`. */
export function changeText({ before, after }: Change): string {
  const added = after.find((server) => !before.includes(server));
  return added === undefined ? `remove ${before.find((server) => !after.includes(server))}` : `add ${added}`;
}

export function keysText(keys: readonly string[]): string {
  return keys.length === 0 || keys.length > 4 ? count(keys.length, 'key') : listOf(keys);
}

export const messages = {
  Read: message<Request & { readonly key: string }>({ tone: 'seeking', caption: ({ key }) => `read ${key}` }),
  Write: message<Request & { readonly key: string; readonly value: string }>({
    tone: 'seeking',
    caption: ({ key, value }) => `${key}=${value}`,
  }),
  Value: message<Request & { readonly value: string | null }>({
    reply: true,
    tone: 'seeking',
    caption: ({ value }) => value ?? 'nothing',
  }),
  Ack: message<Request>({ reply: true, tone: 'seeking', caption: () => 'ok' }),
  /** From a server that does not serve the key: the latest change that it knows. */
  NotHere: message<Change>({ reply: true, caption: () => 'not here' }),
  GetMembers: message<null>({ caption: () => 'members?' }),
  Members: message<Change>({ reply: true, caption: ({ after }) => count(after.length, 'member') }),
  Move: message<Change>({ tone: 'following', caption: changeText }),
  Keys: message<{ readonly change: Change; readonly entries: readonly Entry[] }>({
    tone: 'leading',
    caption: ({ entries }) =>
      entries.length === 0 || entries.length > 4
        ? count(entries.length, 'key')
        : entries.map(({ key }) => key).join(' '),
  }),
  Stored: message<Epoch>({ reply: true, tone: 'leading', caption: () => 'stored' }),
  Moved: message<Epoch>({ reply: true, tone: 'following', caption: () => 'done' }),
};

export const steps = {
  /** `hashes`: how many get another owner. */
  change: (who: ProcessId, change: Change & { readonly hashes: number }) => `${who} begins to ${changeText(change)}`,
  changed: (who: ProcessId, { epoch }: Epoch) => `${who} has finished change ${epoch}`,
  give: (who: ProcessId, { keys }: Keys) => `${who} begins to hand over ${keysText(keys)}`,
  take: (who: ProcessId, { keys, from }: Keys & { readonly from: ProcessId; readonly count: number }) =>
    `${who} takes over ${keysText(keys)} from ${from}`,
  delete: (who: ProcessId, { keys }: Keys & { readonly to: ProcessId }) => `${who} deletes ${keysText(keys)}`,
  write: (who: ProcessId, { key, value }: Access) => `${who} stores ${key}=${value}`,
  read: (who: ProcessId, { key, value }: Access) => `${who} reads ${key}=${value ?? 'nothing'}`,
  refuse: (who: ProcessId, { key }: { readonly key: string; readonly client: ProcessId }) =>
    `${who} does not serve ${key}`,
};

export type HashingEvent = EventsOf<typeof messages>;
export type Of<Type extends HashingEvent['type']> = Extract<HashingEvent, { type: Type }>;
export const { payloadAt, send, step, stepOf, lastStep, stepsIn } = vocabularyOf(messages, steps);
