import { expect, it } from 'vitest';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { topicFiles } from '../../../src/protocols/topics.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, sends, stepsBy } from '../../support/run-queries.ts';

const EXAMPLE = topicFiles.get('snapshot')?.example?.scenario ?? '';
const HEAD = 'snapshot duration=1s\nnetwork delay=40ms fifo=true\nset randomPayments=false';
const run = (...lines: string[]) => runText([HEAD, ...lines].join('\n'));
const holds = ({ verdicts }: Simulation) => verdicts.map((verdict) => verdict.holds);
const recorded = (simulation: Simulation) =>
  Object.fromEntries(stepsBy(simulation, 'record').map(({ process, detail }) => [process, detail.balance]));

it('solves the example of the topic page with one marker on each channel', () => {
  const simulation = runText(EXAMPLE);
  expect(recorded(simulation)).toEqual({ P1: 450, P2: 50, P3: 120 });
  expect(stepsBy(simulation, 'in-transit')).toMatchObject([{ process: 'P1', detail: { from: 'P3', amount: 80 } }]);
  expect(sends(simulation, 'Marker').map(({ process, to }) => process + to)).toEqual(['P1P2', 'P2P1', 'P2P3', 'P3P1']);
  expect(holds(simulation)).toEqual([true, true, true]);
  expect(brokenClaims(runText(`${EXAMPLE}\nbreak channels-not-recorded`))).toEqual(['all-the-money']);
});

it('counts the opening balance of an account that crashes after its part', () => {
  expect(holds(runText(`${EXAMPLE}\n@120ms crash P3`))).toEqual([true, true, true]);
});

it('finds a single token in its channel', () => {
  const simulation = run(
    'set balance=0 channels=S1->S2,S2->S3,S3->S1',
    'set S1 balance=1',
    '@10ms trigger S1 timer=payS2:1',
    '@20ms trigger S2 timer=snapshot',
  );
  expect(recorded(simulation)).toEqual({ S1: 0, S2: 0, S3: 0 });
  expect(stepsBy(simulation, 'in-transit')).toMatchObject([{ process: 'S2', detail: { amount: 1 } }]);
});

it.each([
  ['S1->S2,S2->S3', 'S1', true],
  ['S1->S2,S2->S3', 'S2', false],
  ['S1-S2', 'S1', false],
  ['"S1 <-> S2, S2 → S3"', 'S2', true],
])('on %s, a snapshot by %s ends: %s', (channels, initiator, ends) => {
  const simulation = run(`set channels=${channels}`, `@1ms trigger ${initiator} timer=snapshot`);
  expect(holds(simulation).at(-1) === true).toBe(ends);
  expect(brokenClaims(simulation)).toEqual([]);
});

it('says why a payment is not made', () => {
  const simulation = run('set channels=S1-S2', '@1ms trigger S1 timer=payS3:5', '@2ms trigger S1 timer=payS2:$101');
  expect(sends(simulation, 'Payment')).toEqual([]);
  expect(stepsBy(simulation, 'no-channel')).toMatchObject([{ detail: { to: 'S3' } }]);
  expect(stepsBy(simulation, 'cannot-afford')).toMatchObject([{ detail: { amount: 101, balance: 100 } }]);
});

it.each([
  ['set channels=S1->S4', '"S4" is not a process'],
  ['set channels=S1->S1', 'to itself'],
  ['set channels=ring', 'write S1->S2'],
  ['@1ms trigger S1 timer=payS2:1.5', 'as in payS2:50'],
  ['@1ms trigger S1 timer=payS2:0', 'from 1'],
  ['@1ms trigger S1 timer=snapshot:2', 'snapshot:2'],
])('refuses %s', (line, message) => {
  expect(parseText(`${HEAD}\n${line}`, catalog)).toMatchObject({
    error: [{ line: 4, message: expect.stringContaining(message) }],
  });
});
