/** Finds the faults of a run that a text names, and computes the run without them. */

import type { Fault, Scenario } from '../../src/core/model/scenario.ts';
import { advance, rewind, type Simulation } from '../../src/core/sim/engine/simulation.ts';

const WORDS = {
  partition:
    /partition|\bcuts?\b|isolated|\bsplits?\b|unreachable|cannot reach|hears nothing|is (alone|behind)|\blinks? (fail|break)/i,
  crash: /crash|restart|reboot|\b(dies|dead|fails|failed|failures?|outages?|down)\b/i,
  pause: /pause|freez|frozen|stall|sleep/i,
  loss: /\b(lost|los[es]\w*|drop\w*|miss\w*|never (gets|arrives))\b/i,
  delay: /\b(delay\w*|slow\w*|late|lag\w*|overtak\w*|held up|ms from)\b/i,
  duplicate: /duplicat|twice/i,
  clock: /clock|drift|skew|ahead|behind|jump|leap/i,
  wipe: /wipe|disk/i,
  corruption: /corrupt|traitor|byzantine|faulty|forge[sdr]|attack|flip|\b(lies?|liars?|lying)\b/i,
};

export type FaultName = keyof typeof WORDS;

export function namedFaults(words: string, scenario: Scenario): readonly FaultName[] {
  return [...new Set(scenario.faults.flatMap(namesOf))].filter((name) => WORDS[name].test(words));
}

export function without(run: Simulation, name: FaultName): Simulation {
  const faults = run.scenario.faults.filter((fault) => !namesOf(fault).includes(name));
  return advance(rewind(run, { ...run.scenario, faults })[0], run.scenario.duration);
}

const NAMES: Partial<Record<Fault['kind'], FaultName>> = {
  partition: 'partition',
  cut: 'partition',
  isolate: 'partition',
  crash: 'crash',
  pause: 'pause',
  drop: 'loss',
  lose: 'loss',
  delay: 'delay',
  slow: 'delay',
  duplicate: 'duplicate',
  skew: 'clock',
  drift: 'clock',
  wipe: 'wipe',
  corrupt: 'corruption',
};

function namesOf(fault: Fault): readonly FaultName[] {
  if (fault.kind === 'degrade') return (['loss', 'duplicate', 'delay'] as const).filter((name) => fault[name]);
  return [NAMES[fault.kind] ?? []].flat();
}
