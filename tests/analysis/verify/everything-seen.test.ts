/**
 * The law of `verify`, for code: whatever a simulated run within the budget breaks, the search finds. It holds for
 * every claim if all that a claim sees in such runs, it also sees in the search. `LIGHTCONE_PROGRAMS=FROM-TO` tries others.
 */

import { expect, it } from 'vitest';
import type { Budget } from '../../../src/analysis/verify/actions.ts';
import type { Reductions } from '../../../src/analysis/verify/expander.ts';
import { Search } from '../../../src/analysis/verify/search.ts';
import { isOpening } from '../../../src/analysis/verify/system.ts';
import type { Fault, Scenario } from '../../../src/core/model/scenario.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import type { Monitor } from '../../../src/core/sim/protocol/claims.ts';
import type { ProtocolDefinition } from '../../../src/core/sim/protocol.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { open } from '../../sandbox/run-code.ts';
import { sampled } from '../../support/run-count.ts';
import { batches, programOf, usedBy } from './random-program.ts';

const RUNS = 25;
const STATES = 600;
const BUDGETS: readonly Budget[] = [
  { timeouts: 2, crashes: 0, losses: 0, duplicates: 0 },
  { timeouts: 1, crashes: 1, losses: 0, duplicates: 0 },
  { timeouts: 1, crashes: 0, losses: 1, duplicates: 1 },
  { timeouts: 2, crashes: 1, losses: 1, duplicates: 0 },
];

/** The protocol whose claim never breaks: it reports the sentence that it would break with. */
function reporting(protocol: ProtocolDefinition, report: (seen: string) => void, lastEvent = { id: -1 }) {
  const claim = protocol.monitors.find(({ id }) => id === 'Claim') as Required<Monitor>;
  const monitor: Monitor = {
    ...claim,
    on: ['*'],
    observe: (memory, world, event) => {
      lastEvent.id = event.id;
      return claim.observe(memory, world, event);
    },
    afterStep: (memory, world) => {
      const [next, finding] = claim.afterStep(memory, world);
      if (finding !== undefined) report(finding.message);
      return [next, undefined];
    },
    untimed: {
      ...claim.untimed,
      judge: (...given) => {
        const { message, fields } = claim.untimed.judge(...given);
        report(message ?? '');
        return { message: undefined, fields };
      },
    },
  };
  return { ...protocol, monitors: [monitor] };
}

/** All that the claim sees within `depth` steps. */
function searched(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  budget: Budget,
  reductions: Reductions,
  most = 100,
) {
  const seen = new Set<string>();
  const watched = reporting(protocol, (one) => seen.add(one));
  const limits = { ...budget, depth: most, states: most < 100 ? 20 * STATES : STATES };
  const search = new Search(scenario, watched, undefined, limits, { reductions });
  search.advance(Number.POSITIVE_INFINITY);
  const { status, depth } = search.progress;
  return { seen, depth: status === 'complete' ? Number.POSITIVE_INFINITY : depth };
}

/** The same scenario with other luck, and with a crash. The search knows only the seed's start of a process that starts late. */
function variant(scenario: Scenario, number: number): Scenario {
  const draw = (what: string, most: number) => drawWithin(number, what, [0, most]);
  const at = 1_000 * (1 + draw('at', 12));
  const process = scenario.processes[draw('who', scenario.processes.length - 1)] ?? '';
  const crash: Fault = { kind: 'crash', process, at, until: at + 1_000 * (1 + draw('long', 8)) };
  const seed = scenario.faults.some((fault) => isOpening(fault) && fault.kind !== 'trigger') ? scenario.seed : number;
  return { ...scenario, seed, faults: [...scenario.faults, ...(number % 2 === 0 ? [crash] : [])] };
}

/** Returns how many sights of runs were looked for in the search. */
async function tryProgram(number: number): Promise<number> {
  const text = programOf(number).withClaim('String(seen)');
  const { scenario, protocol } = await open(text);
  const budget = BUDGETS[number % BUDGETS.length] as Budget;
  const about = `program ${number} with ${JSON.stringify(budget)}:\n${text}\n`;
  // A search learns what a claim reads by asking it, and until then shows it less.
  searched(scenario, protocol, budget, 'all', 2);
  const plain = searched(scenario, protocol, budget, 'none');
  const reduced = searched(scenario, protocol, budget, 'all', Math.min(plain.depth + 1, 99));
  const wanted = new Set<string>();
  for (let run = 0; run < RUNS; run += 1) {
    const sights: (readonly [seen: string, events: number])[] = [];
    const last = { id: -1 };
    const watched = reporting(protocol, (seen) => sights.push([seen, last.id + 1]), last);
    const simulation = runToEnd(variant(scenario, run), watched);
    for (const [seen, events] of sights) {
      const { steps, ...used } = usedBy(simulation, events);
      if (steps > reduced.depth || Object.entries(used).some(([what, count]) => count > Object(budget)[what])) break;
      expect(reduced.seen.has(seen), `${about}run ${run} after ${events} events`).toBe(true);
      wanted.add(seen);
    }
  }
  if (reduced.depth > plain.depth || reduced.depth === Number.POSITIVE_INFINITY)
    expect(
      [...plain.seen].filter((seen) => !reduced.seen.has(seen)),
      `${about}the plain search sees more`,
    ).toEqual([]);
  return wanted.size;
}

it.each(batches(sampled(60)))(
  'the search sees all that runs and a plain search see, from program %i on',
  async (...numbers) => {
    let sights = 0;
    for (const number of numbers) sights += await tryProgram(number);
    expect(sights).toBeGreaterThan(2 * numbers.length);
  },
  600_000,
);
