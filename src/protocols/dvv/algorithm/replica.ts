/** A replica: answers reads, carries out writes, and gossips all it holds to one other replica at a time. */

import type { Effect, OptionsOf, ProcessId, ProcessInput, Reaction } from '../../../core/sim/define.ts';
import { defineOptions, drawWithin, MS, reducer, startTimer, weigh } from '../../../core/sim/define.ts';
import { type Each, type Get, type KeyState, type Of, type ReplicaEvent, type Seen, send, step } from './messages.ts';
import { nothing, type Scheme, schemesFor } from './schemes.ts';

export const options = defineOptions({
  stamps: {
    title: 'Encodings',
    hint: 'all: dotted version vectors and two kinds of plain version vectors side by side. answering: only the one that answers clients.',
    fallback: 'all',
    choices: ['all', 'answering'],
  },
  gossip: {
    title: 'Gossip interval',
    hint: 'How long a replica waits before it sends its data to another replica.',
    fallback: [100 * MS, 200 * MS],
    min: 10 * MS,
    perProcess: true,
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for an answer before it gives up.',
    fallback: 500 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
});

export interface Replica extends Pick<Input, 'id' | 'seed' | 'incarnation' | 'options' | 'flaws'> {
  readonly peers: readonly ProcessId[];
  /** Rounds begun since the last start: part of addresses of chance. */
  readonly rounds: number;
  /** The first answers clients. */
  readonly schemes: readonly Scheme[];
  /** On disk before any answer leaves, both. */
  readonly keys: Readonly<Record<string, Each<KeyState>>>;
  /** By client: its last request that was carried out, so that a message that comes twice writes once. */
  readonly done: Readonly<Record<ProcessId, number>>;
}

/** What stays in memory of a sibling that a step and an answer list, and of a key that a message does. */
const [SIBLING_BYTES, KEY_BYTES] = [32, 32];

type Next = Reaction<Replica>;
type Input = ProcessInput<OptionsOf<typeof options>>;

export const replica = reducer<Replica, ReplicaEvent | { readonly type: 'gossip' }>({
  id: 'dvv',
  create: ({ id, processes, seed, incarnation, options, flaws }: Input) => ({
    id,
    peers: processes.filter((peer) => peer !== id),
    seed,
    incarnation,
    options,
    rounds: 0,
    schemes: schemesFor(options.stamps, flaws),
    flaws,
    keys: {},
    done: {},
  }),
  start: (state) => [state, [startGossip(state)]],
  on: { Get: serveGet, Put: servePut, Sync: merge, gossip },
});

function startGossip({ seed, id, incarnation, rounds, options }: Replica): Effect {
  return startTimer('gossip', drawWithin(seed, `${id}/${incarnation}/gossip/${rounds}`, options.gossip));
}

function serveGet(context: Replica, { from, payload }: Of<'Get'>): Next {
  return [context, [...stateSteps(context, payload.key, 'get', {}), answer(context, from, payload)]];
}

function servePut(context: Replica, { from, payload }: Of<'Put'>): Next {
  const { key, request, id, value, contexts } = payload;
  if (request <= (context.done[from] ?? 0)) return [context, [answer(context, from, payload)]];
  const held = context.keys[key] ?? {};
  const each: Each<KeyState> = Object.fromEntries(
    context.schemes.map((scheme) => {
      const known = context.flaws.includes('ignore-context') ? {} : (contexts[scheme.id] ?? {});
      const write = { id, value, count: request, context: known, client: from, replica: context.id };
      return [scheme.id, scheme.put(held[scheme.id] ?? nothing, write)];
    }),
  );
  const arrived = Object.fromEntries(context.schemes.map((scheme) => [scheme.id, [id]]));
  const next = {
    ...context,
    keys: { ...context.keys, [key]: each },
    done: { ...context.done, [from]: request },
  };
  return [next, [...stateSteps(next, key, 'put', arrived), answer(next, from, payload)]];
}

function answer(context: Replica, to: ProcessId, { key, request }: Get): Effect {
  const seen: Each<Seen> = Object.fromEntries(
    context.schemes.map((scheme) => {
      const state = context.keys[key]?.[scheme.id] ?? nothing;
      const ids = state.versions.map(({ id }) => id);
      return [scheme.id, { ids, values: state.versions.map(({ value }) => value), context: scheme.context(state) }];
    }),
  );
  return send(to, 'Answer', { key, request, seen });
}

/** Anti-entropy: whatever it holds goes to one peer, drawn by address. */
function gossip(context: Replica): Next {
  const { seed, id, incarnation, rounds, peers } = context;
  const to = peers[drawWithin(seed, `${id}/${incarnation}/gossip/${rounds}/to`, [0, peers.length - 1])];
  const next = { ...context, rounds: rounds + 1 };
  const sent = to === undefined ? [] : sync(context, to, false);
  return [next, [...sent, startGossip(next)]];
}

function merge(context: Replica, { from, payload }: Of<'Sync'>): Next {
  const changed: [string, Each<KeyState>][] = [];
  const steps: Effect[] = [];
  let differs = false;
  for (const key of Object.keys(payload.keys).sort()) {
    const theirs = payload.keys[key] ?? {};
    const held = context.keys[key] ?? {};
    const each: Each<KeyState> = Object.fromEntries(
      context.schemes.map(({ id, merge }) => [id, merge(held[id] ?? nothing, theirs[id] ?? nothing)]),
    );
    const arrived = Object.fromEntries(
      context.schemes.map(({ id }) => [id, (theirs[id] ?? nothing).versions.map((version) => version.id)]),
    );
    // What comes and is not kept is an operation too, even where nothing changes.
    const old = context.schemes.every(({ id }) => holdsAll(held[id] ?? nothing, arrived[id] ?? []));
    if (!old || !isSame(each, held)) {
      changed.push([key, each]);
      steps.push(...stateSteps({ ...context, keys: { [key]: each } }, key, 'merge', arrived));
    }
    differs ||= !isSame(each, theirs);
  }
  const keys = { ...context.keys, ...Object.fromEntries(changed) };
  const merged = changed.length === 0 ? context : { ...context, keys };
  // The order in which keys came counts too.
  differs ||= JSON.stringify(Object.keys(keys)) !== JSON.stringify(Object.keys(payload.keys));
  if (payload.back || !differs) return [merged, steps];
  return [merged, [...steps, ...sync(merged, from, true)]];
}

function sync({ keys }: Replica, to: ProcessId, back: boolean): readonly Effect[] {
  return [send(to, 'Sync', { keys, back }), weigh(KEY_BYTES * Object.keys(keys).length)];
}

function isSame(one: Each<KeyState>, other: Each<KeyState>): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

function holdsAll({ versions }: KeyState, ids: readonly string[]): boolean {
  const held = new Set(versions.map(({ id }) => id));
  return ids.every((id) => held.has(id));
}

/** What the key holds now, in the encoding that answers; the others beside it. */
function stateSteps(
  { keys, schemes }: Replica,
  key: string,
  because: 'get' | 'put' | 'merge',
  arrived: Each<readonly string[]>,
): readonly Effect[] {
  const told = schemes.map((scheme) => {
    const state = keys[key]?.[scheme.id] ?? nothing;
    const siblings = state.versions;
    return [scheme.id, { siblings, context: scheme.context(state), arrived: arrived[scheme.id] ?? [] }] as const;
  });
  const [first = ['dotted', { siblings: [], context: {}, arrived: [] }] as const, ...others] = told;
  const detail = { key, because, stamps: first[0], ...first[1], beside: Object.fromEntries(others) };
  return [
    step('state', detail),
    weigh(SIBLING_BYTES * told.reduce((sum, [, { siblings }]) => sum + siblings.length, 0)),
  ];
}
