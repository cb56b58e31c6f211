/** Recursive lookups (Chord §IV-D): each node passes one on to the last node before the key that it knows. */
import { cancelTimer, type Effect, type ProcessId, startTimer } from '../../toolkit.ts';
import { fingerStart, placeOf } from './identifiers.ts';
import { type Answer, type Lookup, type Of, send, step } from './messages.ts';
import { STOICA } from './options.ts';
import { type ChordNode, forget, type Next, rule, shortcutsOf } from './state.ts';

/** The next node has not acknowledged a lookup. */
export type HopTimeout = { readonly type: 'hop'; readonly lookup: Lookup; readonly to: ProcessId };

export function receiveLookup(state: ChordNode, { from, payload }: Of<'Lookup'>): Next {
  const acks = payload.path.length === 0 ? [] : [send(from, 'Ack', { hop: hopOf(payload, state.id) })];
  return [state, [...acks, ...route(state, payload)]];
}

export function endHop(state: ChordNode, { payload }: Of<'Ack'>): Next {
  return [state, [cancelTimer('hop', payload.hop)]];
}

export function tryNextBest(state: ChordNode, { lookup, to }: HopTimeout): Next {
  const [next, effects] = forget(state, to);
  return [next, [...effects, ...route(next, lookup)]];
}

/** `fix_fingers`: one finger at a time, in turn. */
export function fixFinger(state: ChordNode): Next {
  const { id, nextFinger, fingers } = state;
  if (fingers.length === 0) return [state, []];
  const lookup: Lookup = {
    key: fingerStart(id, nextFinger, state.options.bits),
    origin: id,
    purpose: 'finger',
    request: nextFinger,
    path: [],
  };
  const next = { ...state, nextFinger: (nextFinger % fingers.length) + 1 };
  const owner = knownOwner(state, lookup.key);
  return owner === undefined ? [next, route(next, lookup)] : setFinger(next, { request: nextFinger, owner });
}

export function setFinger(state: ChordNode, { request, owner }: Pick<Answer, 'request' | 'owner'>): Next {
  if (state.fingers[request - 1] === owner) return [state, []];
  return [{ ...state, fingers: state.fingers.with(request - 1, owner) }, []];
}

export const precedesKey = rule('precedes-key', {
  says: 'Otherwise it passes the lookup to its last finger that lies before the key, clockwise.',
  source: `${STOICA}, §IV-D`,
  facts: ['me', 'node', 'key'],
  is: 'me < node and node < key or key <= me and (me < node or node < key)',
});

/**
 * Every hop comes closer to the key, so a lookup ends whatever the fingers are. A node without a successor drops it.
 * Only a changed rule can lead it in a circle, or leave it without a next node. Then it is dropped too.
 */
function route(state: ChordNode, lookup: Lookup): readonly Effect[] {
  const { id, successors, options } = state;
  if (successors.length === 0 || lookup.path.includes(id)) return [];
  const passed = { ...lookup, path: [...lookup.path, id] };
  const recorded = (effect: Effect) => (lookup.purpose === 'finger' ? [] : [effect]);
  const owner = knownOwner(state, lookup.key);
  if (owner !== undefined) {
    const answer = { ...passed, owner, successors: lookup.purpose === 'join' ? successors : [] };
    return [...recorded(step('found', { ...answer, hops: lookup.path.length })), send(lookup.origin, 'Found', answer)];
  }
  const to = shortcutsOf(state).findLast((node) => precedesKey(state, { node: placeOf(node), key: lookup.key }));
  if (to === undefined) return [];
  return [
    ...recorded(step('forward', { ...passed, to })),
    send(to, 'Lookup', passed),
    startTimer('hop', options.replyTimeout, { lookup, to }, hopOf(lookup, to)),
  ];
}

export const onlySuccessor = rule('only-successor', {
  says: 'Only its successor can be named as the owner, and none of its other fingers.',
  source: `${STOICA}, §IV-D`,
  is: 'true',
});

export const ownsKey = rule('owns-key', {
  says: 'It names that node if the key lies after itself and not after that node, clockwise.',
  source: `${STOICA}, §IV-D`,
  facts: ['me', 'key', 'node'],
  is: 'me < key and key <= node or node <= me and (me < key or key <= node)',
});

function knownOwner(state: ChordNode, key: number): ProcessId | undefined {
  const trusted = onlySuccessor(state) ? state.successors.slice(0, 1) : shortcutsOf(state);
  return trusted.find((node) => ownsKey(state, { key, node: placeOf(node) }));
}

function hopOf({ origin, purpose, request }: Lookup, to: ProcessId): string {
  return `${origin} ${purpose} ${request} ${to}`;
}
