/**
 * The search for a breaking run, from each protocol's first gallery run, in processor time. What each change breaks
 * goes to stderr. Arguments: a pattern for the changes' names, and what to measure:
 * - `offered`: the time until each offered mistake has its run.
 * - `mechanical`: how many changes of one operator get a failure in 3 s. Some are harmless. `unaided` leaves out the kept runs.
 * A third argument, such as `1/3`, takes only that share of the changes.
 */
import { RANK } from '../../src/analysis/explore/breaking/blame.ts';
import { createBreaker } from '../../src/analysis/explore/breaking/search.ts';
import type { Lead } from '../../src/analysis/explore/breaking/tries.ts';
import { isAllowed } from '../../src/analysis/explore/space.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { protocolFor } from '../../src/core/sim/changes/changed-protocol.ts';
import { offeredTexts } from '../../src/core/sim/changes/rule-changes.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { loadScenario } from '../../src/node/cli/load.ts';
import { loadAll } from '../../src/protocols/loading.ts';
import { loadMistakeRuns } from '../../src/protocols/mistake-runs.ts';

const LIMIT_MS = 3_000;

const SWAPS = {
  '>=': '>',
  '>': '>=',
  '<=': '<',
  '<': '<=',
  '=': '>=',
  '+': '-',
  and: 'or',
  or: 'and',
  min: 'max',
  max: 'min',
};

const [pattern = '', mode = 'offered', share = '1/1'] = process.argv.slice(2);
const [part = 1, parts = 1] = share.split('/').map(Number);
const results: { readonly rank: number; readonly ms: number }[] = [];
let count = 0;
for (const { id, gallery } of (await loadAll()).filter(({ listing }) => listing !== undefined)) {
  const { scenario, protocol } = await loadScenario([`#/${id}/${gallery[0]?.path}`]);
  for (const rule of rulesOf(protocol))
    for (const text of mode === 'offered' ? offeredTexts(rule, protocol) : swapsIn(rule.is)) {
      const name = `${id} ${rule.id} "${text}"`;
      const changed = { ...scenario, flaws: [], rules: { [rule.id]: text } };
      if (!new RegExp(pattern).test(name) || !isAllowed(changed, protocol)) continue;
      count += 1;
      if (count % parts === part - 1) results.push(await search(name, changed, protocolFor(changed, protocol)));
    }
}
const times = results.flatMap(({ rank, ms }) => (rank > RANK.none ? ms : [])).sort((a, b) => a - b);
console.log(
  JSON.stringify({
    changes: results.length,
    'with a failure': results.filter(({ rank }) => rank > RANK.cost).length,
    'with only a cost': results.filter(({ rank }) => rank === RANK.cost).length,
    'median of those found, ms': times[times.length >> 1] ?? 0,
    'slowest of those found, ms': times.at(-1) ?? 0,
  }),
);

function swapsIn(text: string): readonly string[] {
  const words = text.split(/([ ()])/);
  return Object.entries(SWAPS).flatMap(([old, other]) =>
    words.flatMap((word, index) => (word === old ? [words.with(index, other).join('')] : [])),
  );
}

/** Until a kept run, or the first failure that is more than a cost. */
async function search(name: string, scenario: Scenario, protocol: ProtocolDefinition) {
  const start = now();
  const isLate = () => now() - start > LIMIT_MS;
  const kept = mode === 'unaided' ? [] : await loadMistakeRuns(protocol);
  const { firstLead } = createBreaker({ scenario, protocol, kept, isLate });
  let lead: Lead | undefined;
  let ms = 0;
  let tried = 0;
  for (; !isLate() && !lead?.isKept && (lead?.rank ?? RANK.none) <= RANK.cost; tried += 1) {
    const found = await firstLead(tried, tried + 1, lead);
    if (found === undefined || isLate()) continue;
    lead = found;
    ms = Math.round(now() - start);
  }
  console.error(`${name}: rank ${lead?.rank ?? RANK.none} ${lead?.target ?? 'MISSED'} (${tried} runs, ${ms} ms)`);
  return { rank: lead?.rank ?? RANK.none, ms };
}

function now(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
