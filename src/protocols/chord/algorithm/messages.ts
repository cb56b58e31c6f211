/** What nodes and clients say to each other, and the steps that they record. */
import { type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** `request` is a client's request number, or the index of a finger. `path` has the nodes that passed it on. */
export type Lookup = {
  readonly key: number;
  readonly origin: ProcessId;
  readonly purpose: 'client' | 'join' | 'finger';
  readonly request: number;
  readonly path: readonly ProcessId[];
};
/** `successors`: those of the last node on the path, for a node that joins. */
export type Answer = Lookup & { readonly owner: ProcessId; readonly successors: readonly ProcessId[] };
/** For the figures only: the sender expects the message to change nothing. */
type Upkeep = { readonly routine: boolean };

const isForFinger = ({ purpose }: Lookup) => purpose === 'finger';
const isRoutine = ({ routine }: Upkeep) => routine;

export const messages = {
  Lookup: message<Lookup>({ tone: 'seeking', caption: ({ key }) => `find ${key}`, routine: isForFinger }),
  /** The next node has the lookup. */
  Ack: message<{ readonly hop: string }>({ reply: true, routine: () => true }),
  Found: message<Answer>({
    reply: true,
    tone: 'leading',
    caption: ({ owner }) => `it is ${owner}`,
    routine: isForFinger,
  }),
  GetNeighbours: message<Upkeep>({ tone: 'following', caption: () => 'predecessor?', routine: isRoutine }),
  Neighbours: message<Upkeep & { readonly predecessor: ProcessId; readonly successors: readonly ProcessId[] }>({
    reply: true,
    tone: 'following',
    caption: ({ predecessor }) => `it is ${predecessor}`,
    routine: isRoutine,
  }),
  Notify: message<Upkeep>({ tone: 'following', caption: () => 'notify', routine: isRoutine }),
  Ping: message<null>({ caption: () => 'alive?' }),
  Pong: message<null>({ reply: true, caption: () => 'alive' }),
};

type Node = { readonly node: ProcessId };
export type List = { readonly successors: readonly ProcessId[] };

/** `forward` and `found` are recorded for the lookups of clients and of joining nodes. */
export const steps = {
  forward: (who: ProcessId, { key, to }: Lookup & { readonly to: ProcessId }) =>
    `${who} passes the lookup of ${key} to ${to}`,
  found: (who: ProcessId, { key, owner }: Answer & { readonly hops: number }) =>
    `${who} names ${owner} as the owner of ${key}`,
  join: (who: ProcessId, { successors }: List) => `${who} joins before ${successors[0]}`,
  successors: (who: ProcessId, { successors }: List & { readonly before: ProcessId | null }) =>
    successors.length === 0 ? `${who} has no successor left` : `${who} is now followed by ${listOf(successors)}`,
  predecessor: (who: ProcessId, { node }: Node) => `${who} takes ${node} as its predecessor`,
  suspect: (who: ProcessId, { node }: Node) => `${who} takes ${node} for dead`,
};

export type ChordEvent = EventsOf<typeof messages>;
export type Of<Type extends ChordEvent['type']> = Extract<ChordEvent, { type: Type }>;
export const { lastReceived, lastStep, messageOf, payloadAt, send, step, stepOf, stepsIn } = vocabularyOf(
  messages,
  steps,
);
