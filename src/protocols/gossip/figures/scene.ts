/** Who knows the rumor and who has just learned it, beside their number after each round. */

import { eventsOfKind, type RunSoFar, stateOf, statesIn, type World } from '../../../core/sim/define.ts';
import { MAX_CELLS } from '../../../draw/scene/limits.ts';
import { type Card, cardsOf, type Scene } from '../../../draw/scene/parts.ts';
import { hasStopped, knows, node } from '../algorithm/node.ts';
import { roundAt, startOfRound } from '../algorithm/options.ts';

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const all = scenario.processes.length;
  const learnedIn = new Map(trace.steps('learn').map((id) => [trace.lane(id), roundAt(scenario, trace.at(id))]));
  const rounds = [...learnedIn.values()];
  // A node that loses its disk forgets the rumor.
  const changes = [
    ...trace.steps('learn'),
    ...eventsOfKind(trace, 'restart').filter((id) => trace.word(id) === 'wiped'),
  ].sort((a, b) => a - b);
  const informedAfter = (events: number) => {
    const latestOfNode = new Map(changes.filter((id) => id < events).map((id) => [trace.lane(id), trace.kind(id)]));
    return 1 + [...latestOfNode.values()].filter((kind) => kind === 'step').length;
  };
  const latest = latestRound(world, { scenario, trace });
  const last = informedAfter(trace.length) === all ? Math.max(...rounds) : latest;
  const values = Array.from({ length: Math.min(last + 1, MAX_CELLS) }, (_, round) =>
    informedAfter(trace.countAt(startOfRound(scenario, round + 1) - 1)),
  );
  const note = hasDiedOut(world) ? 'will never hear' : undefined;
  return {
    crowd: {
      curve: { title: 'Nodes that know the rumor', axis: 'round', values, of: all },
      legend: [
        { tone: 'leading', label: 'knew it' },
        { tone: 'now', label: 'learns it now' },
        { tone: 'neutral', label: 'does not know' },
        { mark: 'arrow', label: 'wasted message' },
      ],
    },
    cards: cardsOf(world, ({ snapshot, lane }): Card => {
      const state = stateOf(node, snapshot);
      if (state === undefined || !knows(state)) return { role: '', tone: note ? 'fault' : 'neutral', note };
      return {
        role: '',
        tone: learnedIn.get(lane) === latest && note === undefined ? 'now' : 'leading',
        note: hasStopped(state) ? 'stopped' : undefined,
      };
    }),
  };
}

/** A round joins a curve with its first arrival. */
export function latestRound(world: World, { scenario, trace }: RunSoFar): number {
  const now = roundAt(scenario, Math.min(world.at, scenario.duration - 1));
  return trace.next('receive', trace.countAt(startOfRound(scenario, now) - 1)) < trace.length ? now : now - 1;
}

export function hasDiedOut(world: World): boolean {
  return (
    statesIn(node, world)
      .filter(knows)
      .every((state) => state.options.mode === 'push' && hasStopped(state)) &&
    world.flights.length + world.undelivered.length === 0 &&
    world.processes.every(({ inbox }) => inbox.length === 0)
  );
}
