/** How nodes join and the ring is repaired: `join`, `stabilize` and `rectify`, as Zave corrected them. */
import { cancelTimer, type Effect, type ProcessId, startTimer } from '../../toolkit.ts';
import { isBetween, placeOf } from './identifiers.ts';
import { type Of, send, step } from './messages.ts';
import { STOICA, ZAVE } from './options.ts';
import { type ChordNode, forget, type Next, rule, shortened, withSuccessors } from './state.ts';

/** A node looks up its own identifier, through one contact after the other. */
export function askToJoin(state: ChordNode): Next {
  const [contact, ...others] = state.contacts;
  if (state.status === 'member' || contact === undefined) return [state, []];
  const { id, options } = state;
  return [
    { ...state, status: 'joining', contacts: [...others, contact] },
    [
      send(contact, 'Lookup', { key: placeOf(id), origin: id, purpose: 'join', request: 0, path: [] }),
      startTimer('retryJoin', options.requestTimeout),
    ],
  ];
}

/**
 * It copies the whole list of the node before it. With only a successor, as in the paper, one crash would cut it off.
 * After a restart that list may still begin with the node itself.
 */
export function join(state: ChordNode, { from, payload }: Of<'Found'>): Next {
  const successors = shortened(
    state,
    payload.successors.filter((node) => node !== state.id),
  );
  if (state.status !== 'joining' || successors.length === 0) return [state, []];
  return askSuccessor({ ...state, status: 'member', predecessor: from, successors }, false, [
    step('join', { successors }),
    cancelTimer('retryJoin'),
    startTimer('stabilize', state.options.stabilizeEvery),
  ]);
}

export function askSuccessor(state: ChordNode, routine: boolean, earlier: readonly Effect[]): Next {
  const [successor] = state.successors;
  return successor === undefined || state.asked !== null ? [state, earlier] : ask(state, successor, routine, earlier);
}

function ask(state: ChordNode, node: ProcessId, routine: boolean, earlier: readonly Effect[]): Next {
  return [
    { ...state, asked: node },
    [...earlier, send(node, 'GetNeighbours', { routine }), startTimer('reply', state.options.replyTimeout)],
  ];
}

export function tellNeighbours(state: ChordNode, { from, payload }: Of<'GetNeighbours'>): Next {
  const { predecessor, successors } = state;
  const routine = payload.routine && predecessor === from;
  return [state, [send(from, 'Neighbours', { predecessor, successors, routine })]];
}

export const closerSuccessor = rule('closer-successor', {
  says: 'If the successor’s predecessor lies between the two, it is asked next and becomes the successor. Otherwise the successor is notified.',
  source: `${STOICA}; ${ZAVE}`,
  facts: ['me', 'node', 'successor'],
  is: 'me < node and node < successor or successor <= me and (me < node or node < successor)',
});

/** A closer node becomes the successor only when it has answered. The paper adopts it at once, even if it is dead. */
export function stabilize(state: ChordNode, { from, payload: { predecessor, successors } }: Of<'Neighbours'>): Next {
  if (from !== state.asked) return [state, []];
  const [next, effects] = withSuccessors({ ...state, asked: null }, [from, ...successors]);
  const isCloser = closerSuccessor(state, { node: placeOf(predecessor), successor: placeOf(from) });
  if (isCloser && predecessor !== state.id) return ask(next, predecessor, false, effects);
  return [next, [...effects, cancelTimer('reply'), send(from, 'Notify', { routine: predecessor === state.id })]];
}

export function passOver(state: ChordNode): Next {
  const { asked, id } = state;
  if (asked === null) return [state, []];
  const [next, effects] = forget({ ...state, asked: null }, asked);
  const [successor] = next.successors;
  if (successor === undefined) return [next, effects];
  // If the successor still names the dead node as its predecessor, asking again would go on for ever.
  const wasCloser = !state.successors.includes(asked) && isBetween(id, asked, placeOf(successor));
  return wasCloser
    ? [next, [...effects, send(successor, 'Notify', { routine: false })]]
    : askSuccessor(next, false, effects);
}

export const closerPredecessor = rule('closer-predecessor', {
  says: 'The sender becomes the predecessor at once if it lies between the present one and this node.',
  source: `${STOICA}; ${ZAVE}`,
  facts: ['predecessor', 'node', 'me'],
  is: 'predecessor < node and node < me or me <= predecessor and (predecessor < node or node < me)',
});

export function rectify(state: ChordNode, { from }: Of<'Notify'>): Next {
  const { predecessor, challenger, options } = state;
  if (from === predecessor) return [state, []];
  if (closerPredecessor(state, { predecessor: placeOf(predecessor), node: placeOf(from) }))
    return withPredecessor(state, from);
  if (challenger !== null) return [state, []];
  return [{ ...state, challenger: from }, [send(predecessor, 'Ping', null), startTimer('ping', options.replyTimeout)]];
}

export function keepPredecessor(state: ChordNode, { from }: Of<'Pong'>): Next {
  return from === state.predecessor ? [{ ...state, challenger: null }, [cancelTimer('ping')]] : [state, []];
}

export function replacePredecessor(state: ChordNode): Next {
  return state.challenger === null ? [state, []] : withPredecessor(state, state.challenger);
}

function withPredecessor(state: ChordNode, node: ProcessId): Next {
  return [{ ...state, predecessor: node, challenger: null }, [step('predecessor', { node }), cancelTimer('ping')]];
}
