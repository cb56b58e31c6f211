/**
 * Playing by hand, implemented as edits of a scenario (docs/by-hand.md). A `hold` stops messages and timers. Each move
 * is a fault or request inside the hold. Other scheduled faults and requests are postponed until the hold ends.
 */

import type { Fault, Micros, Request, Scenario, TrueTime } from '../model/scenario.ts';
import { asWritten } from '../sim/as-written.ts';
import { STEP } from '../sim/engine/by-hand.ts';
import { endOf } from '../sim/engine/script.ts';
import { isUnresolved, writtenOf } from '../sim/staging/written.ts';
import { firstTimeOf, postponed, splitAt } from './script-times.ts';

export { STEP };

/** How long a run goes on after a hold that had no end, or that begins at the run's end. */
export const TIME_AFTER_HOLD: Micros = 3_000_000;

export type Hold = Extract<Fault, { readonly kind: 'hold' }>;

/** A move that has been made: a request, or the start or end of a fault, inside a hold. */
export type Played = { readonly at: TrueTime } & (
  | { readonly fault: Fault; readonly phase: 'begin' | 'end' }
  | { readonly request: Request }
);

export function holdAt({ faults }: Scenario, time: TrueTime): Hold | undefined {
  return faults.find((fault): fault is Hold => fault.kind === 'hold' && fault.at <= time && time < endOfHold(fault));
}

export function endOfHold({ until = Number.POSITIVE_INFINITY }: Hold): TrueTime {
  return until;
}

/** The moves of a hold in time order. Anything at exactly `hold.at` is setup, and a line with a condition is no move. */
export function movesIn({ faults, workload }: Scenario, hold: Hold): readonly Played[] {
  const all = [
    ...faults.flatMap((fault): Played[] => {
      const { line, condition } = writtenOf(fault);
      if (condition !== undefined) return [];
      const until = endOf(line);
      return [
        { at: line.at, fault, phase: 'begin' },
        ...(until === undefined ? [] : [{ at: until, fault, phase: 'end' } as const]),
      ];
    }),
    ...workload.flatMap((request): Played[] => {
      const { line, condition } = writtenOf(request);
      return condition === undefined && 'at' in line.when ? [{ at: line.when.at, request }] : [];
    }),
  ];
  return all.filter(({ at }) => at > hold.at && at < endOfHold(hold)).sort((a, b) => a.at - b.at);
}

/** The time of the last move up to `time`, or of its hold's start. Outside a hold it is `time` itself. */
export function lastMoveAt(scenario: Scenario, time: TrueTime): TrueTime {
  const hold = holdAt(scenario, time);
  if (hold === undefined) return time;
  return movesIn(scenario, hold).findLast(({ at }) => at <= time)?.at ?? hold.at;
}

/** Starts a hold at `at`. A synchronous model becomes partially synchronous, because held messages are late. */
export function takeOver(scenario: Scenario, at: TrueTime): Scenario {
  const { faults, model, ...rest } = postponed(scenario, at, STEP);
  return {
    ...rest,
    // Extend a run that is taken over at its end, so that it can continue after the hold.
    duration: rest.duration > at + 2 * STEP ? rest.duration : at + STEP + TIME_AFTER_HOLD,
    model: model.timing === 'synchronous' ? { ...model, timing: 'partially-synchronous' } : model,
    faults: [...faults, { kind: 'hold', at, until: at + STEP }],
  };
}

/** The first request of a client after `time`, as it is written. One with a condition comes by itself. */
export function nextRequest(scenario: Scenario, client: string, time: TrueTime): Request | undefined {
  const later = asWritten(scenario)
    .workload.filter((request) => request.client === client && !isUnresolved(request))
    .flatMap((one) => splitAt(one, time + 1));
  return later.filter((one) => firstTimeOf(one) > time).sort((a, b) => firstTimeOf(a) - firstTimeOf(b))[0];
}
