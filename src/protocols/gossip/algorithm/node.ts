/**
 * A node in the random phone call model (Karp et al. 2000): in each round it calls random other nodes. The first
 * process starts with the rumor.
 */
import { type ProcessId, type Reaction, reducer, startTimer } from '../../../core/sim/define.ts';
import { shuffled } from '../../common/shuffled.ts';
import { type GossipEvent, type Route, send, step } from './messages.ts';
import type { GossipInput, GossipOptions } from './options.ts';

export interface GossipNode {
  readonly id: ProcessId;
  readonly seed: number;
  readonly options: GossipOptions;
  readonly peers: readonly ProcessId[];
  /** The rounds that it has begun. */
  readonly round: number;
  /** The round in which it learned the rumor: 0 at the source, null until then. */
  readonly learnedIn: number | null;
  /** How often the rumor arrived when it already knew it. */
  readonly repeats: number;
}

type Next = Reaction<GossipNode>;

export const node = reducer<GossipNode, GossipEvent | { readonly type: 'round' }>({
  id: 'node',
  create: ({ id, seed, options, processes }: GossipInput) => {
    const peers = processes.filter((other) => other !== id);
    return { id, seed, options, peers, round: 0, learnedIn: id === processes[0] ? 0 : null, repeats: 0 };
  },
  start: beginRound,
  on: {
    round: beginRound,
    Push: (state, { from }) => hear(state, from, 'push'),
    Answer: (state, { from }) => hear(state, from, 'pull'),
    Pull: (state, { from }) => [state, canPassOn(state) ? [send(from, 'Answer', {})] : []],
  },
});

export function knows({ learnedIn }: GossipNode): boolean {
  return learnedIn !== null;
}

/** Demers et al. 1987 call this rumor mongering, in its blind variant with a counter. */
export function hasStopped({ learnedIn, round, options: { mode, stopAfter } }: GossipNode): boolean {
  return mode !== 'pull' && stopAfter > 0 && learnedIn !== null && round - learnedIn > stopAfter;
}

/** The rumor makes one hop in a round, however fast the network is. */
function canPassOn({ learnedIn, round }: GossipNode): boolean {
  return learnedIn !== null && learnedIn < round;
}

function beginRound(before: GossipNode): Next {
  const state = { ...before, round: before.round + 1 };
  const { mode, fanout, interval } = state.options;
  const timer = startTimer('round', interval);
  const calls = knows(state) ? mode !== 'pull' && !hasStopped(state) : mode !== 'push';
  if (!calls) return [state, [timer]];
  // The draw does not depend on the mode, so the modes can be compared with the same luck.
  const partners = shuffled(state.seed, `${state.id}/partners/${state.round}`, state.peers).slice(0, fanout);
  return [state, [...partners.map((to) => send(to, knows(state) ? 'Push' : 'Pull', {})), timer]];
}

function hear(state: GossipNode, from: ProcessId, by: Route): Next {
  if (knows(state)) return [{ ...state, repeats: state.repeats + 1 }, []];
  return [{ ...state, learnedIn: state.round }, [step('learn', { from, by, round: state.round })]];
}
