/** The usual parts of a protocol's `tolerance`. */
import type { Words } from '#say';
import * as strings from '#strings/why.ts';
import { timeText } from '../../base/words.ts';
import type { Fault, ProcessId, Scenario } from '../../model/scenario.ts';
import type { ClockFault, Need, Reason, Recovery, Tolerance, Why } from '../protocol/tolerance.ts';
import type { FoundStep } from './reader.ts';

/** The sentence says why the fault does harm. */
export function harmful(text: Words | false | undefined): Reason | undefined {
  return text ? { text, isTolerated: false } : undefined;
}

/** The sentence is told only if nothing gets worse. */
export function ifHarmless(text: Words | false | undefined): Reason | undefined {
  return text ? { text, isTolerated: true, isOnlyIfHarmless: true } : undefined;
}

/** Whether the fault keeps one process from all others. */
export function silences(fault: Fault): fault is Extract<Fault, { kind: 'crash' | 'pause' | 'isolate' }> {
  return fault.kind === 'crash' || fault.kind === 'pause' || fault.kind === 'isolate';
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
export function durationsOnly({ kind, process }: ClockFault): Why {
  return kind === 'skew' && strings.ignoresTimeOfDay(process);
}

/** For processes that use their clock only for timeouts. */
export function timersOnly(fault: ClockFault): Why {
  if (fault.kind === 'skew') return durationsOnly(fault);
  return fault.ppm !== 0 && strings.onlyTimers(fault.process, fault.ppm > 0);
}
