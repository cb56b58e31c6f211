/** No green by luck: an edited run that ends well shows no trouble with more time and work. */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { afterGoOn, validRun } from '../../src/story/longer-run.ts';
import { plannedAccountOf, runOnUntil } from '../../src/story/outcome/account.ts';
import { resultOf } from '../../src/story/outcome/outcome.ts';
import { firstBroken } from '../../src/story/standing.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { casesPerProtocol, IS_LONG } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const PRESSES = 3;

/** Trouble may come later than the lab looks, but none of the usual cases has any. */
const IS_USUAL = process.env.LIGHTCONE_SEED === undefined && !IS_LONG;

/** Grey is no trouble: work can be under way at any end. */
function firstInTrouble(run, presses) {
  const longer = presses > 0 ? atOnce(validRun(run, afterGoOn(run.scenario))) : undefined;
  if (longer === undefined || ['allowed', 'broken'].includes(atOnce(resultOf(longer)))) return longer;
  return firstInTrouble(longer, presses - 1);
}

function showsTroubleItself(run) {
  const { status, told } = atOnce(plannedAccountOf(run));
  return firstBroken(run) !== undefined || status === 'short' || told?.result === 'allowed';
}

const cases = labProtocols.flatMap(({ id }) =>
  Array.from({ length: casesPerProtocol(2) }, (_, number) => ({ id, number })),
);

it.each(cases)('$id stays green in case $number', ({ id, number }) => {
  const run = clickedRun(id, number);
  if (atOnce(resultOf(run)) !== 'fine') return;
  checked.add('green runs');
  const longer = firstInTrouble(run, PRESSES);
  if (longer === undefined) return;
  const text = printText(run.scenario, run.protocol);
  const inSight = runToEnd({ ...longer.scenario, duration: Math.min(longer.reached, runOnUntil(run)) }, run.protocol);
  expect(showsTroubleItself(inSight), text).toBe(false);
  expect(IS_USUAL, `trouble after the lab has stopped looking:\n${text}`).toBe(false);
});

checked.atLeast({ 'green runs': 2 });
