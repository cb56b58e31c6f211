/** A Chord node: which rule handles which event. */
import { reducer, startTimer } from '../../toolkit.ts';
import { endHop, fixFinger, type HopTimeout, receiveLookup, setFinger, tryNextBest } from './lookup.ts';
import {
  askSuccessor,
  askToJoin,
  join,
  keepPredecessor,
  passOver,
  rectify,
  replacePredecessor,
  stabilize,
  tellNeighbours,
} from './maintenance.ts';
import { type ChordEvent, send } from './messages.ts';
import { type ChordNode, create, type Next } from './state.ts';

type Timeout = { readonly [Type in 'join' | 'retryJoin' | 'stabilize' | 'reply' | 'ping']: { readonly type: Type } };

export const node = reducer<ChordNode, ChordEvent | HopTimeout | Timeout[keyof Timeout]>({
  id: 'node',
  create,
  start(state, { id, processes }) {
    if (state.status !== 'member') return state.status === 'joining' ? askToJoin(state) : [state, []];
    // The nodes take turns, so that one repair can be followed at a time.
    const { stabilizeEvery } = state.options;
    const offset = Math.floor((stabilizeEvery * processes.indexOf(id)) / processes.length);
    return [state, [startTimer('stabilize', stabilizeEvery + offset)]];
  },
  on: {
    join: askToJoin,
    retryJoin: askToJoin,
    Found: (state, event) => (event.payload.purpose === 'join' ? join(state, event) : setFinger(state, event.payload)),
    Lookup: asMember(receiveLookup),
    Ack: endHop,
    hop: tryNextBest,
    stabilize(state) {
      const [next, effects] = fixFinger(state);
      return askSuccessor(next, true, [startTimer('stabilize', state.options.stabilizeEvery), ...effects]);
    },
    GetNeighbours: asMember(tellNeighbours),
    Neighbours: stabilize,
    reply: passOver,
    Notify: asMember(rectify),
    Ping: asMember((state, { from }) => [state, [send(from, 'Pong', null)]]),
    Pong: keepPredecessor,
    ping: replacePredecessor,
  },
});

function asMember<Event>(rule: (state: ChordNode, event: Event) => Next): typeof rule {
  return (state, event) => (state.status === 'member' ? rule(state, event) : [state, []]);
}
