/** A band for each round, and one for the deadline at which the generals decide. */

import type { Badge, PhaseReader, RunSoFar, Scenario, Scene, Trace, TraceEvent, World } from '../../toolkit.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';
import { reportKey, reportsOf } from '../story/reports.ts';
import { scene } from './scene.ts';

const ROUNDS = ['orders', 'reports', 'reports of reports'];

export function phasesScene(world: World, run: RunSoFar): Scene {
  return { ...scene(world, run), phases: { bands } };
}

function bands(scenario: Scenario, trace: Trace): PhaseReader {
  let reports: ReturnType<typeof reportsOf> | undefined;
  const [, ...lieutenants] = scenario.processes;
  const example = lieutenants.find((id) => !traitorsIn(scenario, 0).has(id));
  return {
    hasParts: true,
    usual: ROUNDS,
    phaseOf(send) {
      const report = messageOf(send)?.payload;
      if (report === undefined) return undefined;
      reports ??= reportsOf(trace, trace.length);
      const { path, value } = report;
      const round = path.length;
      const { isLie, outcome } = reports.get(reportKey(path, send.to)) ?? {};
      // Later rounds have too many reports to draw: one lieutenant's stand for all that go well.
      const isSample = round > 2 && lieutenants.length > 3 && example !== undefined;
      if (isSample && send.to !== example && !isLie && (outcome === 'heard' || outcome === 'sent')) return undefined;
      return {
        title: ROUNDS[round - 1] ?? 'more reports',
        says: [value, `I heard ${value}`][round - 1] ?? 'this is what they told me',
        round,
        part: isSample ? `Round ${round}: only to ${example}, and lies` : `Round ${round}`,
        isBad: isLie,
      };
    },
    badgeOf: (event) => badgeOf(event, scenario),
  };
}

function badgeOf(event: TraceEvent, scenario: Scenario): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'late') return { text: 'too late', tone: 'fault' };
  if (step?.name === 'refuse') return { text: 'rejects', tone: 'fault' };
  if (step?.name !== 'decide' || traitorsIn(scenario, step.at).has(step.process)) return undefined;
  return { text: `${step.detail.value}s`, tone: 'settled', title: 'time is up' };
}
