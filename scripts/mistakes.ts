/**
 * Judges the kept run of each offered mistake: `npm run -s mistakes -- PROTOCOL… [--only PATTERN]`.
 * `--stories` prints each story. `--search SECONDS` proposes a block for each mistake that lacks a good run.
 */
import { parseArgs } from 'node:util';
import { RANK } from '../src/analysis/explore/breaking/blame.ts';
import { createBreaker } from '../src/analysis/explore/breaking/search.ts';
import type { Lead } from '../src/analysis/explore/breaking/tries.ts';
import { present } from '../src/core/base/assert.ts';
import type { Scenario } from '../src/core/model/scenario.ts';
import { printText } from '../src/core/scenario/text/print.ts';
import { protocolFor } from '../src/core/sim/changes/changed-protocol.ts';
import { withOriginalRules } from '../src/core/sim/changes/rule-changes.ts';
import { runToEnd } from '../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../src/core/sim/protocol.ts';
import { loadScenario } from '../src/node/cli/load.ts';
import { storyText } from '../src/node/cli/story-text.ts';
import { outcomeOf } from '../src/story/outcome/outcome.ts';
import { objectionTo, offeredMistakes, unbrokenClaims } from '../tests/support/mistakes.ts';
import { galleryPaths } from './gallery-paths.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string', default: '' }, search: { type: 'string' }, stories: { type: 'boolean' } },
});

for (const id of positionals) {
  const gallery = await Promise.all(galleryPaths([id]).map((path) => loadScenario([`#/${path}`])));
  const { scenario: first, protocol } = present(gallery[0], `run of ${id}`);
  for (const { line, rules, kept } of await offeredMistakes(protocol)) {
    if (!new RegExp(values.only).test(line)) continue;
    const objection = objectionTo(kept, protocol);
    console.log(`\n# ${id} ${line}: ${objection ? `FAILS, ${objection}` : 'ok'}`);
    const found = objection && values.search ? await search({ ...first, flaws: [], rules }, protocol) : undefined;
    if (found) console.log(printText(found, protocol).trim());
    const shown = found ?? kept;
    if (shown) printEnds(shown, protocol);
  }
  if (values.only !== '') continue;
  const runs = gallery.map(({ scenario }) => runToEnd(scenario, protocol));
  for (const claim of await unbrokenClaims(protocol, runs))
    console.log(`\n# ${id} claim ${claim}: FAILS, it never breaks`);
}

function printEnds(scenario: Scenario, protocol: ProtocolDefinition): void {
  const run = runToEnd(scenario, protocol);
  const [now, original] = [run, runToEnd(withOriginalRules(scenario, protocol), protocol)].map(outcomeOf);
  console.log(values.stories ? storyText(run) : `#   changed (${now?.result}): ${now?.text}`);
  console.log(`#   original (${original?.result}): ${original?.text}`);
}

/** The limit is processor time, so that a busy machine finds the same. */
async function search(scenario: Scenario, protocol: ProtocolDefinition): Promise<Scenario | undefined> {
  const start = process.cpuUsage();
  const isLate = () => process.cpuUsage(start).user > Number(values.search) * 1e6;
  const { firstLead, shortRun } = createBreaker({
    scenario,
    protocol: protocolFor(scenario, protocol),
    kept: [],
    isLate,
  });
  let lead: Lead | undefined;
  for (let position = 0; !isLate() && (lead?.rank ?? RANK.none) < RANK.invariant; position += 1)
    lead = (await firstLead(position, position + 1, lead)) ?? lead;
  return lead && shortRun(lead).scenario;
}
