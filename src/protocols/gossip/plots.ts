/** How many nodes know the rumor after each round: in this run, and in all three modes. */
import { count } from '../../core/base/words.ts';
import type { ProtocolDefinition, RunSoFar, Scenario, World } from '../../core/sim/define.ts';
import { type Pair, type PlotMark, type Scene, scanSince, seriesColor, tiles } from '../../draw/scene/plot/parts.ts';
import { spreadByMode } from './modes.ts';
import { intervalOf } from './options.ts';
import { type Spread, scanSpread } from './spread.ts';

export function curvePlot(world: World, { scenario, trace }: RunSoFar): Scene {
  const nodes = scenario.processes.length;
  const past = pastOf(scanSince(scanSpread(intervalOf(scenario), nodes), trace, 0), world, scenario);
  const tail = past.findIndex(({ informed }) => 4 * informed >= 3 * nodes);
  const left = nodes - (past[tail]?.informed ?? nodes);
  const marks: PlotMark[] = [
    { curve: pointsOf(past), color: 'green', filled: true },
    { dots: pointsOf(past), color: 'green', label: totals(past, nodes) },
  ];
  if (left > 0 && tail < past.length - 1)
    marks.push({ span: [tail, past.length - 1], label: `the last ${left === 1 ? 'node' : `${left} nodes`}` });
  return rounds(scenario, marks);
}

const modesOf = new WeakMap<Scenario, ReturnType<typeof spreadByMode>>();

export function modesPlot(world: World, { scenario }: RunSoFar, protocol: ProtocolDefinition): Scene {
  const modes = modesOf.get(scenario) ?? spreadByMode(scenario, protocol);
  modesOf.set(scenario, modes);
  const marks = modes.map(({ mode, spread }, index): PlotMark => {
    const past = pastOf(spread, world, scenario);
    return {
      curve: pointsOf(past),
      color: seriesColor(index),
      label: `${mode}: ${totals(past, scenario.processes.length)}`,
    };
  });
  return rounds(scenario, marks, 'This scenario in each mode, with the same faults and random choices.');
}

function rounds({ processes }: Scenario, marks: readonly PlotMark[], note?: string): Scene {
  const y = { title: 'Nodes that know the rumor', unit: 'count', from: 0, to: 1.2 * processes.length } as const;
  return { cards: tiles(processes), plots: [{ x: { title: 'rounds', unit: 'count' }, y, marks, note }] };
}

function pointsOf(spread: Spread): readonly Pair[] {
  return spread.map(({ informed }, round) => [round, informed]);
}

/** The rounds that have ended at the playhead. */
function pastOf(spread: Spread, world: World, scenario: Scenario): Spread {
  return spread.slice(0, Math.floor(world.at / intervalOf(scenario)) + 1);
}

function totals(past: Spread, nodes: number): string {
  const { informed = 1, sent = 0 } = past.at(-1) ?? {};
  return `${informed} of ${nodes} after ${count(past.length - 1, 'round')}, ${count(sent, 'message')}`;
}
