/** Shared helpers for a protocol's `tolerance`. */
import type { Words } from '#say';
import * as strings from '#strings/why.ts';
import { timeText } from '../../base/words.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import type { Need, Recovery, Tolerance } from '../protocol/tolerance.ts';
import type { Incident } from './incident.ts';
import type { FoundStep } from './reader.ts';

/** Whether the scenario leaves out no rule and changes none. */
export function isOriginal({ flaws, rules }: Scenario): boolean {
  return flaws.length === 0 && rules === undefined;
}

export function majorityNeed(
  among: readonly ProcessId[],
  noun: string = strings.servers,
  rule: (count: number) => string = strings.leaderNeeds,
): Need {
  const count = Math.floor(among.length / 2) + 1;
  return { among, count, noun, rule: rule(count) };
}

export const independentReplicas: Tolerance = {
  needs: ({ scenario }) => [{ among: scenario.processes, count: 1, noun: strings.replicas, rule: strings.worksAlone }],
};

/** One recovery for each election after the first. `elections` are the steps in which a majority elected a leader. */
export function successions(elections: readonly FoundStep<unknown>[]): readonly Recovery[] {
  return elections.flatMap(({ at, process }, index) => {
    const former = elections[index - 1]?.process;
    return former ? { at, process, without: [former], text: strings.isReplaced(process, former, timeText(at)) } : [];
  });
}

/** Explains why a skew is harmless, for protocols that read only the monotonic clock. */
export function durationsOnly({ process }: Pick<Incident, 'process'>): Words {
  return strings.ignoresTimeOfDay(process);
}

/** Explains why a skew or drift is harmless, for protocols that use the clock only for timeouts. */
export function timersOnly({ fault }: Pick<Incident, 'fault'>): Words | false {
  if (fault.kind === 'skew') return durationsOnly(fault);
  return fault.kind === 'drift' && fault.ppm !== 0 && strings.onlyTimers(fault.process, fault.ppm > 0);
}

export function isServer(process: ProcessId, { processes }: Scenario): boolean {
  return processes.includes(process);
}
