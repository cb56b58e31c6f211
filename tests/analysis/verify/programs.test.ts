/**
 * What the search finds in a random program, it can show as a run. A run is stopped at some moment, and the claim is
 * made "this is never seen". `LIGHTCONE_PROGRAMS=FROM-TO` tries other programs.
 */
import { describe, expect, it } from 'vitest';
import type { Reductions } from '../../../src/analysis/verify/expander.ts';
import { type Limits, Search } from '../../../src/analysis/verify/search.ts';
import { toScenario } from '../../../src/analysis/verify/to-scenario.ts';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { run } from '../../sandbox/run-code.ts';
import { batches, programOf, usedBy } from './random-program.ts';

/** A search that needs more states proves nothing either way. */
const STATES = 3_000;

const verdictOf = ({ verdicts }: Simulation) => verdicts.find(({ claim }) => claim === 'Claim');

function search({ scenario, protocol }: Simulation, limits: Limits, reductions: Reductions) {
  const one = new Search(scenario, protocol, 'Claim', limits, { reductions });
  const found = one.advance(Number.POSITIVE_INFINITY) ?? one.unfinished();
  return { found, system: one.system, isCut: found === undefined && one.progress.status === 'limit' };
}

/** false: the program decided nothing. */
async function tryProgram(number: number): Promise<boolean> {
  const program = programOf(number);
  const stop = `run.now < ${[0, 4, 8, 12, 16, 22][number % 6]} || seen % 3 === 0 || String(seen)`;
  const stopped = verdictOf(await run(program.withClaim(stop)));
  if (stopped?.holds !== false) return false;
  const text = program.withClaim(`seen !== ${stopped.message}`);
  const broken = await run(text);
  const about = `program ${number}:\n${text}\n`;
  expect(verdictOf(broken)?.message, about).toBe('It does not hold here.');
  const limits = { ...usedBy(broken, broken.trace.countAt(verdictOf(broken)?.at ?? 0)), depth: 100, states: STATES };
  const { found, system, isCut } = search(broken, limits, 'all');
  if (isCut) return false;
  expect(found?.violation.claim, about + JSON.stringify(limits)).toBe('Claim');
  expect(
    found && toScenario(broken.scenario, broken.protocol, system, found),
    about + JSON.stringify(found),
  ).toBeDefined();
  const plain = search(broken, limits, 'none');
  if (!plain.isCut) expect(plain.found?.actions.length, about).toBe(found?.actions.length);
  return true;
}

describe('whatever a run of a random program breaks, verify finds, shows as a run, and as soon as a plain search', () => {
  it.each(batches(20))(
    'from program %i on',
    async (...numbers) => {
      let decided = 0;
      for (const number of numbers) decided += Number(await tryProgram(number));
      expect(decided).toBeGreaterThan(numbers.length / 4);
    },
    600_000,
  );
});
