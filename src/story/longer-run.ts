/** The same scenario with more time, in which the clients keep working. */
import type { Pieces } from '../core/base/pieces.ts';
import type { Micros, Request, Scenario, TrueTime } from '../core/model/scenario.ts';
import { MAX_DURATION } from '../core/scenario/limits.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { editWritten } from '../core/sim/as-written.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { tickAfter } from '../core/sim/staging/lines.ts';
import { isUnresolved } from '../core/sim/staging/written.ts';
import { extraRun } from './extra-run.ts';

export const ROUND_TO = 100_000;
/** A look ahead adds half of the run's duration, up to this. */
const MAX_ADDED = 5_000_000;

export function afterGoOn(scenario: Scenario, withWork = true): Scenario {
  const { duration } = scenario;
  return lengthened(scenario, duration + Math.min(Math.round(duration / 2), MAX_ADDED), duration, withWork);
}

/** Work that repeats until near the end goes on too. Nothing changes up to `at`, which the user has seen. */
export function lengthened(scenario: Scenario, until: TrueTime, at: TrueTime, withWork = true): Scenario {
  const duration = roundedUp(until);
  if (!withWork) return { ...scenario, duration };
  return editWritten(scenario, (written) => withMoreWork(written, duration, at));
}

function withMoreWork(scenario: Scenario, duration: Micros, at: TrueTime): Scenario {
  const workload = scenario.workload.flatMap((request): Request[] => {
    const { when } = request;
    if ('at' in when || isUnresolved(request) || !runsToEnd(scenario, request, when.until)) return [request];
    const from = tickAfter(when, Math.max(when.until, at));
    const rest = Math.min(scenario.duration - when.until, Math.round((duration - at) / 3000) * 1000);
    const until = Math.max(duration - Math.max(rest, 0), when.until, from);
    if (from >= duration) return [request];
    const keepsPast = scenario.model.arrivals === 'random' ? when.until >= at : from === tickAfter(when, when.until);
    if (keepsPast) return [{ ...request, when: { ...when, until } }];
    return [request, { ...request, when: { ...when, from, until: until > from ? until : duration } }];
  });
  return { ...scenario, duration, workload };
}

/** Whether it lasts into the run's second half, and no later line continues it. */
function runsToEnd({ duration, workload }: Scenario, { client, op, key }: Request, until: TrueTime): boolean {
  const continues = (other: Request) =>
    other.client === client && other.op === op && other.key === key && 'from' in other.when && other.when.from > until;
  return 2 * until > duration && !workload.some((other) => !isUnresolved(other) && continues(other));
}

export function roundedUp(time: TrueTime): TrueTime {
  return Math.min(Math.ceil(time / ROUND_TO) * ROUND_TO, MAX_DURATION);
}

export function* validRun(run: Simulation, scenario: Scenario): Pieces<Simulation | undefined> {
  const normal = normalScenario(scenario, run.protocol);
  return normal.ok ? yield* extraRun(run, normal.value) : undefined;
}
