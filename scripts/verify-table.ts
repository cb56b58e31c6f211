/** Prints the rows of the first table in docs/dev/known-results.md: `node scripts/run.mjs scripts/verify-table.ts`. */

import { type Limits, Search } from '../src/analysis/verify/search.ts';
import { parseText } from '../src/core/scenario/text/text.ts';
import { catalog } from '../src/protocols/catalog.ts';
import { KNOWN_RESULTS, type KnownResult } from '../tests/analysis/verify/known-results.ts';

const LIMITS: Limits = { timeouts: 0, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 3_000_000 };
/** Too long for a test. */
const LONG: KnownResult = {
  lines: ['chain processes=M1,S1,S2 clients=2', '@0s C1 write x=a', '@0s C2 write x=b'],
  limits: { timeouts: 1 },
  flaw: 'accept-stale-epoch',
  breaks: 'acknowledged-survives',
};

for (const { lines, limits, flaw } of [...KNOWN_RESULTS, LONG]) {
  const [broken, right] = [search([...lines, `break ${flaw}`], limits), search(lines, limits)];
  const setting = lines.map((line) => line.replace('@0s ', '')).join('; ');
  const cells = [
    ...[`\`${setting}\``, budgetText(limits), `\`${flaw}\``, `\`${broken.found?.violation.claim}\``],
    ...[broken.found?.actions.length, broken.states, verdictText(right), right.states],
  ];
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

function search(lines: readonly string[], limits: Partial<Limits>) {
  const scenario = parseText(lines.join('\n'), catalog);
  const protocol = scenario.ok ? catalog(scenario.value.protocol) : undefined;
  if (!scenario.ok || protocol === undefined) throw new Error(`no scenario: ${lines[0]}`);
  const one = new Search(scenario.value, protocol, undefined, { ...LIMITS, ...limits });
  const found = one.advance(Number.POSITIVE_INFINITY) ?? one.unfinished();
  return { ...one.progress, found, states: one.progress.states.toLocaleString('en') };
}

function budgetText({ timeouts = 0, crashes = 0 }: Partial<Limits>): string {
  const parts = [
    ...(timeouts === 0 ? [] : [`${timeouts} ${timeouts === 1 ? 'timeout' : 'timeouts'}`]),
    ...(crashes === 0 ? [] : [`${crashes} ${crashes === 1 ? 'crash' : 'crashes'}`]),
  ];
  return parts.join(', ') || '–';
}

function verdictText({ found, status, depth }: ReturnType<typeof search>): string {
  if (found !== undefined) return `breaks \`${found.violation.claim}\``;
  return status === 'complete' ? 'holds' : `not complete: holds for ${depth} steps`;
}
