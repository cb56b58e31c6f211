/** The usual parts of a protocol's `tolerance`. */
import * as strings from '#strings/why.ts';
import { timeText } from '../../base/words.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import type { ClockFault, Need, Recovery, Tolerance, Why } from '../protocol/tolerance.ts';
import type { FoundStep } from './reader.ts';

export function tolerated(text: string | false | undefined): Why | undefined {
  return text ? { text, isTolerated: true } : undefined;
}

export function harmful(text: string | undefined): Why | undefined {
  return text ? { text, isTolerated: false } : undefined;
}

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

/** The changes of leader, from the steps by which a majority has elected one. */
export function successions(elections: readonly FoundStep<unknown>[]): readonly Recovery[] {
  return elections.flatMap(({ at, process }, index) => {
    const former = elections[index - 1]?.process;
    return former ? { at, process, without: [former], text: strings.isReplaced(process, former, timeText(at)) } : [];
  });
}

/** For processes that read only their monotonic clock. */
export function durationsOnly({ kind, process }: ClockFault): Why | undefined {
  return tolerated(kind === 'skew' && strings.ignoresTimeOfDay(process));
}

/** For processes that use their clock only for timeouts. */
export function timersOnly(fault: ClockFault): Why | undefined {
  if (fault.kind === 'skew') return durationsOnly(fault);
  return tolerated(fault.ppm !== 0 && strings.onlyTimers(fault.process, fault.ppm > 0));
}
