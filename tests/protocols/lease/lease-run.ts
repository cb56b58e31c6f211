/** What the tests of leases ask a run: grants, beliefs and writes, as short texts. */
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { steps } from '../../support/run-queries.ts';

/** `S2 34`: who was granted which token. */
export function grants(run: Simulation, from = 0, until = Number.POSITIVE_INFINITY): string[] {
  return steps(run, 'grant', from, until).map(({ detail }) => `${detail.client} ${detail.token}`);
}

/** `S1 33 taken` or `S1 33 refused`. */
export function writes(run: Simulation, from = 0, until = Number.POSITIVE_INFINITY): string[] {
  return steps(run, 'write', from, until).map(
    ({ detail }) => `${detail.client} ${detail.token} ${detail.accepted === true ? 'taken' : 'refused'}`,
  );
}

/** When a process began or ceased to believe, as `[at, token]`, 0 for none. */
export function beliefs(run: Simulation, process: string): [number, number][] {
  return steps(run, 'role')
    .filter((step) => step.process === process && step.detail.role !== 'asking')
    .map(({ at, detail }) => [at, Number(detail.token ?? 0)]);
}
