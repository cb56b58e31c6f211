/** A whole search, as the command and the page make it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { coverageOf } from '../../../src/analysis/verify/coverage.ts';
import type { Limits } from '../../../src/analysis/verify/search.ts';
import { readyTask } from '../../../src/analysis/verify/task.ts';
import { searchAll } from '../../../src/analysis/verify/together.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { broken, open, run } from '../../sandbox/run-code.ts';

const LIMITS: Limits = { timeouts: 3, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 200_000 };
const HOST = { timeLeft: () => 1, wait: async () => undefined, onProgress: () => {} };

export function sample(name: string): string {
  return readFileSync(join(import.meta.dirname, 'scenarios', `${name}.scenario`), 'utf8');
}

/** `shows`: the claims that break when the scenario that was found is run from its text. */
export async function verify(text: string, limits: Partial<Limits> = {}, claim?: string) {
  const { scenario, protocol } = await open(text);
  const ready = readyTask({ scenario, protocol, claim, limits: { ...LIMITS, ...limits } });
  if (!ready.ok) throw new Error(ready.error);
  const outcome = await searchAll(ready.value.task, [], HOST);
  const coverage = coverageOf(ready.value, outcome);
  const shown = outcome.found && printText(outcome.found.shown, protocol);
  return {
    ...coverage,
    leftAside: coverage.leftAside.join(' '),
    violated: outcome.found?.violation.claim,
    shown,
    shows: shown === undefined ? [] : broken(await run(shown)),
  };
}
