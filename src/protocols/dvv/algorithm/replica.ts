/** A replica: answers reads, carries out writes, and gossips all it holds to one other replica at a time. */

import { drawWithin, type Effect, type ProcessId, type Reaction, reducer, startTimer, weigh } from '../../toolkit.ts';
import {
  answering,
  type Each,
  type Get,
  type KeyState,
  type Of,
  type ReplicaEvent,
  type Seen,
  send,
  step,
} from './messages.ts';
import type { DvvInput } from './options.ts';
import { nothing, type Scheme, schemesFor, usesContext } from './schemes.ts';

export interface Replica extends Pick<DvvInput, 'id' | 'seed' | 'incarnation' | 'options' | 'rules'> {
  readonly peers: readonly ProcessId[];
  /** Rounds begun since the last start: part of addresses of chance. */
  readonly rounds: number;
  /** On disk before any answer leaves, both. */
  readonly keys: Readonly<Record<string, Each<KeyState>>>;
  /** By client: its last request that was carried out, so that a message that comes twice writes once. */
  readonly done: Readonly<Record<ProcessId, number>>;
}

/** What stays in memory of a sibling that a step and an answer list, and of a key that a message does. */
const [SIBLING_BYTES, KEY_BYTES] = [32, 32];

type Next = Reaction<Replica>;

export const replica = reducer<Replica, ReplicaEvent | { readonly type: 'gossip' }>({
  id: 'dvv',
  create: ({ id, processes, seed, incarnation, options, rules }: DvvInput) => ({
    id,
    peers: processes.filter((peer) => peer !== id),
    seed,
    incarnation,
    options,
    rounds: 0,
    rules,
    keys: {},
    done: {},
  }),
  start: (state) => [state, [startGossip(state)]],
  on: { Get: serveGet, Put: servePut, Sync: merge, gossip },
});

/** The first one answers clients. */
export function schemesOf({ options, rules }: Replica): readonly Scheme[] {
  return schemesFor(options.stamps, rules);
}

/** The siblings of a key in the encoding that answers clients. */
export function heldAt({ keys }: Replica, key: string): KeyState {
  return answering(keys[key]) ?? nothing;
}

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
  const schemes = schemesOf(context);
  const each: Each<KeyState> = Object.fromEntries(
    schemes.map((scheme) => {
      const known = usesContext(context.rules) ? (contexts[scheme.id] ?? {}) : {};
      const write = { id, value, count: request, context: known, client: from, replica: context.id };
      return [scheme.id, scheme.put(held[scheme.id] ?? nothing, write, context.rules)];
    }),
  );
  const arrived = Object.fromEntries(schemes.map((scheme) => [scheme.id, [id]]));
  const next = {
    ...context,
    keys: { ...context.keys, [key]: each },
    done: { ...context.done, [from]: request },
  };
  return [next, [...stateSteps(next, key, 'put', arrived), answer(next, from, payload)]];
}

function answer(context: Replica, to: ProcessId, { key, request }: Get): Effect {
  const seen: Each<Seen> = Object.fromEntries(
    schemesOf(context).map((scheme) => {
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
  const schemes = schemesOf(context);
  let differs = false;
  for (const key of Object.keys(payload.keys).sort()) {
    const theirs = payload.keys[key] ?? {};
    const held = context.keys[key] ?? {};
    const each: Each<KeyState> = Object.fromEntries(
      schemes.map(({ id, merge }) => [id, merge(held[id] ?? nothing, theirs[id] ?? nothing, context.rules)]),
    );
    const arrived = Object.fromEntries(
      schemes.map(({ id }) => [id, (theirs[id] ?? nothing).versions.map((version) => version.id)]),
    );
    // What comes and is not kept is an operation too, even where nothing changes.
    const old = schemes.every(({ id }) => holdsAll(held[id] ?? nothing, arrived[id] ?? []));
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
  context: Replica,
  key: string,
  because: 'get' | 'put' | 'merge',
  arrived: Each<readonly string[]>,
): readonly Effect[] {
  const told = schemesOf(context).map((scheme) => {
    const state = context.keys[key]?.[scheme.id] ?? nothing;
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
