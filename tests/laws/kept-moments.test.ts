/** An edit keeps the moments before it, and a link has the same moments. */

import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { successOf } from '../../src/story/goal.ts';
import { chapterAt, moments, sentencesIn } from '../../src/story/moments/moments.ts';
import { lastClick } from '../support/clicked-runs.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const timesBefore = (run, end) => moments(run).flatMap(({ at, event }) => (at < end && event !== undefined ? at : []));
const offeredBefore = (run, end) =>
  atOnce(sentencesIn(run, 0, end - 1))
    .map(({ at, title }) => [at, title])
    .join();

it.each(labProtocols)('a click on a run of $id keeps the moments before it', { timeout: 0 }, ({ id }) => {
  for (let number = 0; number < casesPerProtocol(2); number += 1) {
    const { before, run } = lastClick(id, number);
    const text = printText(run.scenario, run.protocol);
    const { at } = run.scenario.faults.at(-1);
    // The documented exceptions: sentences that read later faults, a goal, and several chapters.
    const isExempt =
      offeredBefore(run, at) !== offeredBefore(before, at) ||
      successOf(run) ||
      atOnce(chapterAt(run, 0)).to < run.reached;
    if (!isExempt) expect(timesBefore(run, at), text).toEqual(timesBefore(before, at));
    // A copy of the protocol has nothing cached.
    const reloaded = runToEnd(scenarioOf(text).scenario, { ...run.protocol });
    expect(timesBefore(reloaded, Infinity), text).toEqual(timesBefore(run, Infinity));
  }
});
