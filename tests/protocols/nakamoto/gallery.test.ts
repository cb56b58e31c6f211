import { expect, it } from 'vitest';
import { stepsIn } from '../../../src/protocols/nakamoto/algorithm/messages.ts';
import { parseShares } from '../../../src/protocols/nakamoto/algorithm/options.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const { run } = galleryOf('nakamoto');
const tipsOf = ({ trace }, process) => stepsIn('follow', trace, { process }).map(({ detail }) => detail.block);

it('stays on the first of two equal branches until the other is longer', () => {
  expect(tipsOf(run('fork'), 'M3')).toEqual(['Start', 'B1', 'C2', 'B3']);
});

it('mines a payment again after its block is left behind', () => {
  const blocks = stepsIn('mine', run('partition').trace).map(({ detail }) => detail.block);
  expect(blocks.filter(({ payments }) => payments.length > 0).map(({ id }) => id)).toEqual(['A1', 'A4']);
});

it('lets a private chain undo one confirmation but not six, and breaks no claim', () => {
  const runs = [run('private-chain'), run('six-confirmations')];
  expect(runs.map(({ trace }) => stepsIn('undo', trace).length)).toEqual([1, 0]);
  expect(runs.flatMap(brokenClaims)).toEqual([]);
});

it('costs a crashed miner the blocks of that time, and no others', () => {
  const timesOf = (fault) =>
    stepsIn('mine', runText(`nakamoto processes=2 duration=20s\n${fault}`).trace).map(({ at }) => at);
  expect(timesOf('@5s..10s crash M1')).toEqual(timesOf('').filter((at) => at < 5e6 || at > 10e6));
});

it('breaks both claims about length if a node never switches', () => {
  expect(brokenClaims(run('never-switch'))).toEqual(['longest-known', 'catches-up']);
});

it.each([
  ['equal', [50, 50]],
  ['30', [30, 70]],
  ['100 %, 0 %', [100, 0]],
])('reads the shares %s', (text, value) => {
  expect(parseShares(text, ['M1', 'S1', 'M2'])).toEqual({ ok: true, value });
});

it.each([
  ['60,60', 'add up to 120 %'],
  ['10,10,10', 'add up to 30 %'],
  ['0.3', 'not a whole percentage'],
  ['25,25,25,25', 'only 3 miners'],
])('refuses the shares %s', (text, cause) => {
  expect(() => runText(`nakamoto\nset shares=${text}`)).toThrow(cause);
});
