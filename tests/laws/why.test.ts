/** The reason for a click's result agrees with the trace, whatever other faults the run has. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { ownReason, whyOf } from '../../src/story/why/why.ts';
import { lastClick } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';
import { CHECKS, checksOf } from './why-checks.ts';

const checked = counter();

const EXAMPLES = readFileSync(new URL('why-examples.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'));

/** The row of the protocol's table that holds for the run's last fault, and what the reasons for that fault assert. */
function judged(run: Simulation, before: Simulation) {
  const { faults } = run.scenario;
  const index = faults.length - 1;
  const reasons = [true, false].flatMap((isTolerated) => whyOf(run, before, [index], isTolerated) ?? []);
  const asserted = reasons.flatMap((reason) => {
    const text = String(reason.text);
    const where = `${text}\n${printText(run.scenario, run.protocol)}`;
    expect(text.replace(/“.*”|".*"/, 'caption'), where).not.toMatch(/undefined|NaN|Infinity|<\/|[{}]| {2}|\. /);
    const checks = checksOf({ run, before, fault: faults[index], isTolerated: reason.isTolerated, text });
    for (const { asserts, holds } of checks) expect(holds, `It is false that ${asserts}: ${where}`).toBe(true);
    return checks.map(({ asserts }) => asserts);
  });
  return { row: run.protocol.tolerance?.reasons?.[ownReason(run, index)?.row ?? -1], asserted };
}

const examples = new Map<string, ReturnType<typeof judged>>();

function example(line: string): ReturnType<typeof judged> {
  const [start, fault] = line.split(' + ');
  const before = /^[\w-]+\//.test(start) ? galleryRun(start) : runText(start.replaceAll('; ', '\n'));
  const known =
    examples.get(line) ?? judged(runText(`${printText(before.scenario, before.protocol)}\n${fault}`), before);
  examples.set(line, known);
  return known;
}

it.each(protocols.filter(({ tolerance }) => tolerance?.reasons))(
  'has a true example for each reason of $id',
  ({ id, tolerance }) => {
    // Protocols that share rows share examples.
    const relatives = protocols.filter((one) => one.tolerance?.reasons?.some((row) => tolerance.reasons.includes(row)));
    const lines = EXAMPLES.filter((line) => relatives.some((one) => one.id === line.split(/[/ ;]/)[0]));
    const reached = lines.map((line) => example(line).row);
    const missed = tolerance.reasons.flatMap((row, index) => (reached.includes(row) ? [] : index));
    expect(missed, `These rows of ${id}, from 0, need a line in why-examples.txt`).toEqual([]);
  },
);

// It needs the examples of all protocols.
if (!process.env.LIGHTCONE_ONLY)
  it('uses each check on an example, so that no rewording silences it', () => {
    const used = new Set(EXAMPLES.flatMap((line) => example(line).asserted));
    expect(CHECKS.map(({ asserts }) => asserts).filter((one) => !used.has(one))).toEqual([]);
  });

it('explains a drift under logical clocks by the timers that it slows', () => {
  const start = 'vector seed=3 duration=2s';
  const reason = whyOf(runText(`${start}\n@440ms drift S3 ppm=-500000`), runText(start), [0], true);
  expect(String(reason?.text)).toBe('The clock of S3 only drives its timers, which now run slower.');
});

it.each(protocols)('gives true reasons for random clicks on $id', ({ id, tolerance }) => {
  for (let number = 0; number < sampled(casesPerProtocol(tolerance ? 6 : 2)); number += 1) {
    const { run, before } = lastClick(id, number);
    checked.add('assertions about clicks', judged(run, before).asserted.length);
  }
});

checked.atLeast({ 'assertions about clicks': 4 });
