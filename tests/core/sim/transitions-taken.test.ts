import { expect, it } from 'vitest';
import { runToEnd, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { machineFor } from '../../../src/core/sim/protocol/runtime.ts';
import { roleChangeTaken, roleChartOf } from '../../../src/core/sim/statechart/role-chart.ts';
import { statechartOf } from '../../../src/core/sim/statechart/statechart.ts';
import { transitionsTaken } from '../../../src/core/sim/statechart/transitions-taken.ts';
import { scenarioOf } from '../../laws/run.ts';

/** The process after each moment of the run at which something happened to it. */
function lifeOf(text: string, id: string) {
  const { scenario, protocol } = scenarioOf(text);
  const simulation = runToEnd(scenario, protocol);
  const { trace } = simulation;
  const lane = trace.lanes.indexOf(id);
  const moments = new Set(
    Array.from({ length: trace.tickCount(lane) }, (_, tick) => trace.at(trace.tick(lane, tick + 1))),
  );
  return { protocol, trace, states: [...moments].flatMap((at) => worldAt(simulation, at).processes[lane] ?? []) };
}

function guardsPassed(text: string): readonly string[] {
  const { protocol, states } = lifeOf(`two-phase-commit duration=1s\n@100ms C1 write x=1\n${text}`, 'T1');
  const machine = machineFor(protocol, 'T1', false);
  const { transitions } = statechartOf(machine);
  return states
    .flatMap((state) => transitionsTaken(machine, transitions, state))
    .flatMap(({ to, guard }) => (to && guard) ?? []);
}

it('tells apart transitions that differ in their guards alone, and finds those that are taken at once', () => {
  expect(guardsPassed('')).toEqual(['hasWork', 'allYes']);
  expect(guardsPassed('set S2 vote=no')).toEqual(['hasWork', 'isNo']);
});

it('finds each change of role in a chart that is made of roles', () => {
  const { protocol, trace, states } = lifeOf('raft duration=1s\n@10ms trigger S1 timer=electionTimeout', 'S1');
  const chart = roleChartOf(trace, protocol.messages);
  const taken = states.flatMap((state) => roleChangeTaken(chart, protocol, trace, state));
  expect(taken.map(({ to }) => to)).toEqual(['role.candidate', 'role.leader']);
});
