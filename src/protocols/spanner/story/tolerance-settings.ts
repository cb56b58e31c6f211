/** What ε covers, and what its commit wait costs. */

import { isSame } from '../../../core/base/is-same.ts';
import { roundedLength } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { clockRisk, readingsIn } from './risk.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'epsilon' || run.scenario.flaws.length > 0 || clockRisk(run)) return undefined;
  const epsilon = Number(change.now);
  const readings = readingsIn(run);
  if (readings.some(({ error }) => error > epsilon)) return undefined;
  const covered = readings.find(({ error }) => error > Number(change.before));
  if (covered)
    return `The clock of ${covered.process} is ${roundedLength(covered.error)} off, and timestamps now allow for an error of ${roundedLength(epsilon)}.`;
  const waits = waitsIn(run);
  const earlier = waitsIn(before);
  const [first] = waits;
  const [old] = earlier;
  if (first === undefined || old === undefined) return undefined;
  if ([...waits, ...earlier].every(({ isHidden }) => isHidden))
    return 'The commit wait runs while the commit is replicated, and ends first with either ε, so it delays no commit.';
  const length = roundedLength(first.length);
  const oldLength = roundedLength(old.length);
  return length !== oldLength && first.length > old.length === epsilon > Number(change.before)
    ? `${first.process} may report a commit only when its timestamp is surely past. That wait takes ${length} instead of ${oldLength}.`
    : undefined;
}

/** A wait is hidden if its replication ends later. */
function waitsIn({ trace }: FinishedRun) {
  const decisions = stepsIn('decide', trace);
  const ends = stepsIn('finish', trace);
  return stepsIn('waited', trace).flatMap(({ id, at, process, detail }) => {
    const isOwn = (step: (typeof decisions | typeof ends)[number]) =>
      step.process === process && isSame(step.detail.transfer, detail.transfer);
    const start = decisions.findLast((step) => step.id < id && isOwn(step));
    const end = ends.find((step) => step.id > id && isOwn(step));
    return start ? [{ process, length: at - start.at, isHidden: (end?.at ?? Infinity) > at }] : [];
  });
}
