/** How many nodes know the rumor after each round: in this run, and in all three modes. */

import type { Pair, ProtocolDefinition, RunSoFar, Scenario, Scene, World, XyElement } from '../../toolkit.ts';
import { count, memoize, own, seriesColor, tiles } from '../../toolkit.ts';
import { spreadByMode } from './modes.ts';
import { spreadSoFar } from './scene.ts';
import type { Spread } from './spread.ts';

export function curveChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const nodes = scenario.processes.length;
  const past = spreadSoFar(world, { scenario, trace });
  const tail = past.findIndex(({ informed }) => 4 * informed >= 3 * nodes);
  const left = nodes - (past[tail]?.informed ?? nodes);
  const marks: XyElement[] = [
    { curve: pointsOf(past), color: 'green', filled: true },
    { dots: pointsOf(past), color: 'green', label: totals(past, nodes) },
  ];
  const last = `the last ${left === 1 ? 'node' : `${left} nodes`}`;
  const more = past.length - 1 - tail;
  if (left > 0 && more > 0) marks.push({ span: [tail, past.length - 1], label: last });
  const informed = past.at(-1)?.informed ?? 1;
  const caption =
    informed === nodes && left > 0
      ? `Passed on at random, the rumor reaches ${nodes - left} of ${nodes} nodes in ${count(tail, 'round')}. Finding ${last} takes ${count(more, 'more round')}.`
      : `Nodes pass the rumor on at random. After ${count(past.length - 1, 'round')}, it is at ${informed} of ${nodes} nodes.`;
  return { ...rounds(scenario, marks), caption };
}

const MODE_WORDS: Readonly<Record<string, string>> = {
  push: 'Telling random nodes (push) reaches',
  pull: 'Asking them (pull) reaches',
  'push-pull': 'Doing both reaches',
};

const modesOf = memoize(spreadByMode);

export function modesChart({ scenario }: RunSoFar, protocol: ProtocolDefinition): Scene {
  const modes = modesOf(scenario, protocol);
  const nodes = scenario.processes.length;
  const marks = modes.flatMap(({ mode, spread }, index): XyElement[] => [
    { curve: pointsOf(spread), color: seriesColor(index) },
    {
      dots: pointsOf(spread).slice(-1),
      color: seriesColor(index),
      side: 'above',
      label: `${mode}: ${count(spread.at(-1)?.sent ?? 0, 'message')}`,
    },
  ]);
  const results = modes.map(({ mode, spread }) => {
    const informed = spread.at(-1)?.informed;
    return `${own(MODE_WORDS, mode)} ${informed === nodes ? 'all' : `${informed} of ${nodes}`} in ${count(spread.length - 1, 'round')}.`;
  });
  return {
    ...rounds(scenario, marks, 'The whole run in each mode, with the same faults and random choices.'),
    caption: results.join(' '),
  };
}

function rounds({ processes }: Scenario, marks: readonly XyElement[], note?: string): Scene {
  const y = { title: 'Nodes that know the rumor', unit: 'count', from: 0, to: 1.2 * processes.length } as const;
  return { cards: tiles(processes), plots: [{ x: { title: 'rounds', unit: 'count' }, y, marks, note }] };
}

function pointsOf(spread: Spread): readonly Pair[] {
  return spread.map(({ informed }, round) => [round, informed]);
}

function totals(past: Spread, nodes: number): string {
  const { informed = 1, sent = 0 } = past.at(-1) ?? {};
  return `${informed} of ${nodes} after ${count(past.length - 1, 'round')}, ${count(sent, 'message')}`;
}
