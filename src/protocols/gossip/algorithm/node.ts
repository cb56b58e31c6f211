/**
 * A node in the random phone call model (Karp et al. 2000): in each round it calls random other nodes. The first
 * process starts with the rumor.
 */

import { shuffled } from '../../common/shuffled.ts';
import { type ProcessId, type Reaction, reducer, rulesOver, startTimer, type Writable } from '../../toolkit.ts';
import { type GossipEvent, type Route, send, step } from './messages.ts';
import type { GossipInput } from './options.ts';

export interface GossipNode extends Pick<GossipInput, 'id' | 'seed' | 'options' | 'rules'> {
  readonly peers: readonly ProcessId[];
  /** The rounds that it has begun. */
  readonly round: number;
  /** The round in which it learned the rumor: 0 at the source, null until then. */
  readonly learnedIn: number | null;
  /** How often the rumor arrived when it already knew it. */
  readonly repeats: number;
  /** It pushes no more. */
  readonly hasStopped: boolean;
}

type Next = Reaction<GossipNode>;

export const node = reducer<GossipNode, GossipEvent | { readonly type: 'round' }>({
  id: 'node',
  create: ({ id, seed, options, rules, processes }: GossipInput) => {
    const peers = processes.filter((other) => other !== id);
    const learnedIn = id === processes[0] ? 0 : null;
    return { id, seed, options, rules, peers, round: 0, learnedIn, repeats: 0, hasStopped: false };
  },
  start: beginRound,
  on: {
    round: beginRound,
    Push: (state, { from }) => hear(state, from, 'push'),
    Answer: (state, { from }) => hear(state, from, 'pull'),
    Pull: (state, { from }) => [state, knows(state) && mayAnswer(state) ? [send(from, 'Answer', {})] : []],
  },
});

export function knows({ learnedIn }: GossipNode): boolean {
  return learnedIn !== null;
}

const rule = rulesOver(({ rules }: GossipNode) => rules, {
  round: ['number', 'the current round', ({ round }) => round],
  learned: ['number', 'the round in which it learned the rumor', ({ learnedIn }) => learnedIn ?? 0],
  pushed: ['number', 'the rounds in which it has pushed'],
  limit: ['number', 'the limit on rounds (0: none)', ({ options }) => options.stopAfter],
  repeats: ['number', 'the times that it heard the rumor again', ({ repeats }) => repeats],
  fanout: ['number', 'the fan-out that is set', ({ options }) => options.fanout],
  peers: ['number', 'the other nodes', ({ peers }) => peers.length],
});

export const mayAnswer = rule('may-answer', {
  says: 'A node answers if it knew the rumor before this round. So the rumor makes one hop in a round.',
  source: 'Karp et al. 2000',
  facts: ['learned', 'round'],
  is: 'learned < round',
});

export const stops = rule('stops', {
  says: 'A node that has pushed for the set number of rounds stops for good.',
  source: 'Demers et al. 1987: rumor mongering, blind and with a counter',
  facts: ['pushed', 'limit', 'repeats'],
  is: 'limit > 0 and pushed >= limit',
});

export const partnerCount = rule('partners', {
  says: 'A node calls as many other nodes as its fan-out, picked at random. In its first round it uses the fan-out as set.',
  source: 'Karp et al. 2000; there the fan-out is 1',
  facts: ['fanout', 'peers'],
  gives: 'number',
  is: 'min(fanout, peers)',
});

function beginRound(before: GossipNode): Next {
  const { mode, fanout, interval } = before.options;
  const pushed = mode === 'pull' ? 0 : before.round - (before.learnedIn ?? before.round);
  const hasStopped = before.hasStopped || (pushed > 0 && stops(before, { pushed }));
  const state = copyOf(before);
  state.round += 1;
  state.hasStopped = hasStopped;
  const timer = startTimer('round', interval);
  const calls = knows(state) ? mode !== 'pull' && !hasStopped : mode !== 'push';
  if (!calls) return [state, [timer]];
  // The draw does not depend on the mode, so the modes can be compared with the same luck.
  const drawn = shuffled(state.seed, `${state.id}/partners/${state.round}`, state.peers);
  // The first round begins at the start, where a rule's decision would not be recorded.
  const wanted = state.round === 1 ? fanout : partnerCount(state);
  const partners = drawn.slice(0, Math.max(0, wanted));
  return [state, [...partners.map((to) => send(to, knows(state) ? 'Push' : 'Pull', {})), timer]];
}

function hear(state: GossipNode, from: ProcessId, by: Route): Next {
  const next = copyOf(state);
  if (knows(state)) {
    next.repeats += 1;
    return [next, []];
  }
  next.learnedIn = state.round;
  return [next, [step('learn', { from, by, round: state.round })]];
}

/** Lists every field, because repeated spread copies are slow in V8 (docs/dev/adr/statecharts.md). */
function copyOf(state: GossipNode): Writable<GossipNode> {
  const { id, seed, options, rules, peers, round, learnedIn, repeats, hasStopped } = state;
  return { id, seed, options, rules, peers, round, learnedIn, repeats, hasStopped };
}
