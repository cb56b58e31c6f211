/** Who knows the rumor and who has just learned it, beside their number after each round. */

import type { Card, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, MAX_CELLS, scanSince, stateOf, statesIn } from '../../toolkit.ts';
import { knows, node } from '../algorithm/node.ts';
import { intervalOf, roundAt, startOfRound } from '../algorithm/options.ts';
import { type Spread, scanSpread } from './spread.ts';

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const all = scenario.processes.length;
  const learnedIn = new Map(trace.steps('learn').map((id) => [trace.lane(id), roundAt(scenario, trace.at(id))]));
  const latest = latestRound(world, { scenario, trace });
  const values = spreadSoFar(world, { scenario, trace })
    .slice(0, MAX_CELLS)
    .map(({ informed }) => informed);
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
        note: state.hasStopped ? 'stopped' : undefined,
      };
    }),
  };
}

export function spreadSoFar(world: World, run: RunSoFar): Spread {
  const scan = scanSpread(intervalOf(run.scenario), run.scenario.processes.length);
  return scanSince(scan, run.trace, 0).slice(0, latestRound(world, run) + 1);
}

/** A round joins a curve with its first arrival. */
function latestRound(world: World, { scenario, trace }: RunSoFar): number {
  const now = roundAt(scenario, Math.min(world.at, scenario.duration - 1));
  return trace.next('receive', trace.countAt(startOfRound(scenario, now) - 1)) < trace.length ? now : now - 1;
}

export function hasDiedOut(world: World): boolean {
  return (
    statesIn(node, world)
      .filter(knows)
      .every((state) => state.options.mode === 'push' && state.hasStopped) &&
    world.flights.length + world.undelivered.length === 0 &&
    world.processes.every(({ inbox }) => inbox.length === 0)
  );
}
