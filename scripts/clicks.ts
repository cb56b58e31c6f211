/**
 * Prints the stories of random clicks on gallery runs, for a reader to check:
 * `npm run -s clicks -- [PROTOCOL…] [--seed 1] [--count 10] [--faults N] [--traces FOLDER]`.
 * `--settings` changes an option, a flaw, a rule or the network instead, and `--rules` a rule so that the run differs.
 * `--gallery` prints every run unedited, and `--tries` after each of its tries. A PROTOCOL may also be one run's path.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { triedScenario } from '../src/app/tools/guide/tries.ts';
import { assert } from '../src/core/base/assert.ts';
import { atOnce } from '../src/core/base/at-once.ts';
import { printFaultLine, printText } from '../src/core/scenario/text/print.ts';
import { runToEnd, type Simulation } from '../src/core/sim/engine/simulation.ts';
import { loadScenario } from '../src/node/cli/load.ts';
import { storyText } from '../src/node/cli/story-text.ts';
import { catalog } from '../src/protocols/catalog.ts';
import { answerToEdit } from '../src/story/answer/answer.ts';
import { withoutFaults } from '../src/story/extra-run.ts';
import { isYes, questionOfTry } from '../src/story/guess.ts';
import { moments } from '../src/story/moments/moments.ts';
import { nameOf } from '../src/story/names.ts';
import { originOf } from '../src/story/origin.ts';
import { traceText } from '../tests/support/print-run.ts';
import { type Pick, picker, withClicks } from '../tests/support/random-clicks.ts';
import { withChangedRule } from '../tests/support/random-rule.ts';
import { withSetting } from '../tests/support/random-settings.ts';
import { unkeptParts } from '../tests/support/try-promise.ts';
import { galleryPaths } from './gallery-paths.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '10' },
    faults: { type: 'string' },
    traces: { type: 'string' },
    gallery: { type: 'boolean' },
    tries: { type: 'boolean' },
    rules: { type: 'boolean' },
    settings: { type: 'boolean' },
  },
});
const paths = galleryPaths(positionals);

if (values.gallery) for (const path of paths) console.log(`=== ${path}\n${storyText(await runOf(path))}`);
else if (values.tries) for (const path of paths) await printTries(path);
else for (let number = 1; number <= Number(values.count); number += 1) await printCase(number);

async function runOf(path: string): Promise<Simulation> {
  const { scenario, protocol } = await loadScenario([`#/${path}`]);
  return runToEnd(scenario, protocol);
}

async function printTries(path: string): Promise<void> {
  const before = await runOf(path);
  const { gallery } = originOf(before);
  if (gallery === undefined) return;
  for (const [index, one] of gallery.tries.entries()) {
    const scenario = triedScenario(gallery, one, catalog);
    if (!scenario.ok) throw new Error(`${path}: ${scenario.error}`);
    const after = runToEnd(scenario.value, before.protocol);
    const story = moments(after).map(({ at, text }) => `${at / 1000}ms ${text}`);
    const unkept = unkeptParts(one, before, after).map((part) => `UNKEPT ${path} ${index + 1}: ${part}`);
    const question = questionOfTry(one);
    const asked = question
      ? [`${question.ask} ${isYes(after, question) ? 'Yes' : 'No'}, at ${question.decidedAt / 1000}ms.`]
      : [];
    console.log([`=== ${path} ${index + 1}: ${one.words}`, ...asked, ...story, ...unkept].join('\n'));
    if (values.traces === undefined) continue;
    mkdirSync(`${values.traces}/${path}`, { recursive: true });
    writeFileSync(`${values.traces}/${path}/${index + 1}.txt`, traceText(after));
  }
}

async function printCase(number: number, draw = 0): Promise<void> {
  assert(draw < 20, 'these runs have a rule to change');
  const pick = picker(Number(values.seed), `case/${number}${'+'.repeat(draw)}`);
  const path = pick(paths);
  const before = await runOf(path);
  const isSetting = values.settings || values.rules;
  const run = (values.rules ? withChangedRule : values.settings ? withSetting : withFaults)(before, pick);
  if (run === undefined) return printCase(number, draw + 1);
  const { scenario, protocol, trace } = run;
  const clicks = scenario.faults.slice(before.scenario.faults.length);
  const previous = isSetting ? before.scenario : withoutFaults(scenario, [scenario.faults.length - 1]);
  const text = [
    `=== ${number}: ${path}`,
    printText({ ...scenario, notes: '' }, protocol).trim(),
    isSetting
      ? `Edit: ${linesOnlyIn(run, before)}; before: ${linesOnlyIn(before, run)}`
      : `Clicks: ${clicks.map(printFaultLine).join('; ')}`,
    `Names: ${trace.lanes.map((id) => `${id}=${nameOf(run, id)}`).join(', ')}`,
    storyText(run, { answer: atOnce(answerToEdit(run, previous)) }),
  ].join('\n');
  console.log(text);
  if (values.traces === undefined) return;
  const folder = `${values.traces}/${number}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/story.txt`, text);
  writeFileSync(`${folder}/run.scenario`, printText(scenario, protocol));
  writeFileSync(`${folder}/trace.txt`, traceText(run));
  if (isSetting) writeFileSync(`${folder}/before.txt`, traceText(before));
  for (const index of scenario.faults.keys())
    writeFileSync(`${folder}/without-${index}.txt`, traceText(runToEnd(withoutFaults(scenario, [index]), protocol)));
}

function withFaults(run: Simulation, pick: Pick): Simulation {
  return withClicks(run, pick, values.faults === undefined ? undefined : Number(values.faults));
}

function linesOnlyIn(run: Simulation, other: Simulation): string {
  const linesOf = ({ scenario, protocol }: Simulation) => printText(scenario, protocol).split('\n');
  return (
    linesOf(run)
      .filter((line) => !linesOf(other).includes(line))
      .join(', ') || 'the default'
  );
}
