/** What clients, replicas and their gossip say. Three encodings of one causality travel side by side. */
import type { EventsOf, ProcessId, RuleChanges } from '../../toolkit.ts';
import { count, listOf, message, vocabularyOf } from '../../toolkit.ts';
import { showVector, type Vector } from './vectors.ts';

/** One written value with its stamp. */
export type Version = {
  /** `C1#3`: the client's third request; the same in every encoding. */
  readonly id: string;
  readonly value: string;
  /** The event of the write itself, apart from what it knows; null where the encoding has no dots. */
  readonly dot: { readonly at: ProcessId; readonly count: number } | null;
  readonly knows: Vector;
};

/** What a replica holds for a key in one encoding. `vector` is the clock of all siblings, where they share one. */
export type KeyState = { readonly versions: readonly Version[]; readonly vector: Vector };

export type SchemeId = 'dotted' | 'server' | 'client';

/** By encoding; those that the option leaves out are absent. */
export type Each<Value> = { readonly [scheme in SchemeId]?: Value };

/** The part of the encoding that answers clients, which is always the first. */
export function answering<Value>(each: Each<Value> = {}): Value | undefined {
  return Object.values(each)[0];
}

/** What a client is told of a key: the siblings it has now seen, and the context to send with the next write. */
export type Seen = { readonly ids: readonly string[]; readonly values: readonly string[]; readonly context: Vector };

/** What a client remembers: by key, what the last answer told. */
export type Memory = { readonly rules: RuleChanges; readonly seen: Readonly<Record<string, Each<Seen>>> };

export type Get = { readonly key: string; readonly request: number };
export type Put = Get & { readonly id: string; readonly value: string; readonly contexts: Each<Vector> };

/** What a client had read when it wrote. */
export type Basis = {
  readonly key: string;
  readonly id: string;
  readonly value: string;
  readonly basis: Each<readonly string[]>;
};

/** What a replica holds after an operation, in the encoding that answers; the others beside it. */
export type Held = {
  readonly siblings: readonly Version[];
  readonly context: Vector;
  /** Writes that came with the operation. */
  readonly arrived: readonly string[];
};
export type StateDetail = Held & {
  readonly key: string;
  readonly because: 'get' | 'put' | 'merge';
  readonly stamps: SchemeId;
  readonly beside: Each<Held>;
};

export const messages = {
  Get: message<Get>({ title: 'Read', caption: ({ key }) => `read ${key}` }),
  Put: message<Put>({ title: 'Write', tone: 'seeking', caption: ({ key, value }) => `write ${key}=${value}` }),
  Answer: message<Get & { readonly seen: Each<Seen> }>({
    reply: true,
    caption: ({ key, seen }) => `${key} is ${answering(seen)?.values.join(' | ') || 'nothing'}`,
  }),
  /** All keys; `back`: this answers another, and is not answered. */
  Sync: message<{ readonly keys: Readonly<Record<string, Each<KeyState>>>; readonly back: boolean }>({
    tone: 'following',
    caption: ({ back }) => (back ? 'sync back' : 'sync'),
    routine: () => true,
  }),
};

const BECAUSE = { get: 'is asked for', put: 'stores a write of', merge: 'merges' } as const;

export const steps = {
  basis: (who: ProcessId, { key, value }: Basis) => `${who} writes ${key}=${value}`,
  state: (who: ProcessId, { key, because, siblings }: StateDetail) =>
    `${who} ${BECAUSE[because]} ${key} and has ${siblings.map(showVersion).join(' | ') || 'nothing'}`,
};

export type ReplicaEvent = EventsOf<typeof messages>;
export type Of<Type extends ReplicaEvent['type']> = Extract<ReplicaEvent, { type: Type }>;
export const { send, step, lastReceived, lastSent, lastStep, payloadAt, stepOf, stepAt, stepsIn } = vocabularyOf(
  messages,
  steps,
);

/** `tea (S1 3; S2 1)`: the value, its dot, and what its writer had read. */
export function showVersion({ value, dot, knows }: Version): string {
  const read = Object.keys(knows).length === 0 ? '' : showVector(knows);
  if (dot === null) return read === '' ? value : `${value} [${read}]`;
  return `${value} (${dot.at} ${dot.count}${read === '' ? '' : `; ${read}`})`;
}

/** Up to two different values are named, each after `prefix`. More are counted. */
export function valuesText(versions: readonly Version[], prefix = ''): string {
  const values = versions.map(({ value }) => prefix + value);
  return values.length > Math.min(2, new Set(values).size) ? count(values.length, 'value') : listOf(values);
}
