/**
 * Prints the stories of random clicks on gallery runs, for a reader to check:
 * `npm run -s clicks -- [PROTOCOL…] [--seed 1] [--count 10] [--traces FOLDER]`. `--gallery` prints every run unedited.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { printFaultLine, printText } from '../src/core/scenario/print.ts';
import { runToEnd, type Simulation } from '../src/core/sim/engine/simulation.ts';
import { loadScenario } from '../src/node/cli/load.ts';
import { storyText } from '../src/node/cli/story-text.ts';
import { protocols } from '../src/protocols/catalog.ts';
import { withoutFaults } from '../src/story/extra-run.ts';
import { nameOf } from '../src/story/names.ts';
import { originOf } from '../src/story/origin.ts';
import { printEvents } from '../tests/support/print-run.ts';
import { picker, withClicks } from '../tests/support/random-clicks.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '10' },
    traces: { type: 'string' },
    gallery: { type: 'boolean' },
  },
});
const paths = protocols
  .filter(({ id }) => positionals.length === 0 || positionals.includes(id))
  .flatMap(({ id, gallery }) => gallery.map(({ path }) => `${id}/${path}`));

if (values.gallery) for (const path of paths) console.log(`=== ${path}\n${storyText(await runOf(path))}`);
else for (let number = 1; number <= Number(values.count); number += 1) await printCase(number);

async function runOf(path: string): Promise<Simulation> {
  const { scenario, protocol } = await loadScenario([`#/${path}`]);
  return runToEnd(scenario, protocol);
}

async function printCase(number: number): Promise<void> {
  const pick = picker(Number(values.seed), `case/${number}`);
  const path = pick(paths);
  const run = withClicks(await runOf(path), pick);
  const { scenario, protocol, trace } = run;
  const clicks = scenario.faults.filter((_, index) => originOf(run).ownFaults.includes(index));
  const text = [
    `=== ${number}: ${path}`,
    printText({ ...scenario, notes: '' }, protocol).trim(),
    `Clicks: ${clicks.map(printFaultLine).join('; ')}`,
    `Names: ${trace.lanes.map((id) => `${id}=${nameOf(run, id)}`).join(', ')}`,
    storyText(run),
  ].join('\n');
  console.log(text);
  if (values.traces === undefined) return;
  const folder = `${values.traces}/${number}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/story.txt`, text);
  writeFileSync(`${folder}/run.scenario`, printText(scenario, protocol));
  writeFileSync(`${folder}/trace.txt`, traceText(run));
  for (const index of scenario.faults.keys())
    writeFileSync(`${folder}/without-${index}.txt`, traceText(runToEnd(withoutFaults(scenario, [index]), protocol)));
}

function traceText(run: Simulation): string {
  const operations = run.trace.operations.map((one, index) => `operation ${index}: ${JSON.stringify(one)}`);
  const verdicts = run.verdicts.map(({ claim, holds, message }) => `claim ${claim}: ${holds} ${message}`);
  return [...printEvents(run), ...operations, ...verdicts, ''].join('\n');
}
