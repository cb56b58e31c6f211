/** A moment of a gallery run that still happens after an edit is still a moment. */

import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { successOf } from '../../src/story/goal.ts';
import type { Moment } from '../../src/story/moments/moment.ts';
import { chapterAt, moments, sentencesIn } from '../../src/story/moments/moments.ts';
import { roomForPrepared } from '../../src/story/moments/prepared-moments.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { picker, withClicks } from '../support/random-clicks.ts';
import { withSetting } from '../support/random-settings.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);

const sentencesOf = (run: Simulation) => atOnce(sentencesIn(run, 0, run.reached - 1));
const stepsOf = (run: Simulation) => moments(run).filter(({ event }) => event !== undefined);

/** Only the sure cases: a title at the same time, or one that each run has only once. */
function stillHappening(gallery: Simulation, run: Simulation): readonly Moment[] {
  const [before, now] = [sentencesOf(gallery), sentencesOf(run)];
  return stepsOf(gallery).flatMap(({ at, title }) => {
    const [were = [], are = []] = [before, now].map((all) => all.filter((one) => one.title === title));
    return were.length === 1 && are.length === 1 ? are : are.filter((one) => one.at === at);
  });
}

it.each(labProtocols)('an edit of a run of $id keeps its prepared moments', { timeout: 0 }, ({ id, gallery }) => {
  for (let number = 0; number < casesPerProtocol(3); number += 1) {
    const pick = picker(SEED, `${id}/prepared/${number}`);
    const before = galleryRun(`${id}/${pick(gallery).path}`);
    const run = number % 3 === 2 ? withSetting(before, pick) : withClicks(before, pick, 1);
    // The documented exceptions.
    if (run.status !== 'finished' || successOf(run) || atOnce(chapterAt(run, 0)).to < run.reached) continue;
    const steps = stepsOf(run);
    const lost = stillHappening(before, run).filter(({ at }) => steps.every((one) => one.at !== at));
    const why = `${lost.map(({ title }) => title).join(', ')} in\n${printText(run.scenario, run.protocol)}`;
    expect(lost.length === 0 || steps.length >= roomForPrepared(run, steps), why).toBe(true);
  }
});
