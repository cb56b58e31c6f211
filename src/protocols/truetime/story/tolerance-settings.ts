/** What ε covers, and what its commit wait costs. */
import { roundedLength } from '../../../core/base/words.ts';
import { type FinishedRun, MS, type SettingChange } from '../../../core/sim/define.ts';
import { committedWrites, type Write } from './writes.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'epsilon' || run.scenario.flaws.length > 0) return undefined;
  if ([run, before].some(({ trace }) => trace.steps('stop').length > 0)) return undefined;
  const epsilon = Number(change.now);
  const writes = committedWrites(run.trace);
  const [worst] = writes.toSorted((a, b) => errorOf(b) - errorOf(a));
  if (worst === undefined) return undefined;
  const clock = `The clock of ${worst.server} is ${roundedLength(errorOf(worst))} off`;
  if (errorOf(worst) > epsilon) return `${clock}, and the commit wait covers only ε = ${roundedLength(epsilon)}.`;
  if (errorOf(worst) > Number(change.before))
    return `${clock}, and the commit wait now covers up to ${roundedLength(epsilon)}.`;
  if (writes.some(({ at, known = at }) => Math.abs(known - at - 2 * epsilon) > MS / 2)) return undefined;
  return epsilon === 0
    ? 'With ε = 0 a server trusts its clock fully, so a timestamp is past at once, and no write waits.'
    : `A timestamp is the clock plus ε, and is surely past another ε later, so each write waits ${roundedLength(2 * epsilon)}.`;
}

function errorOf({ earliest, latest, at }: Write): number {
  return Math.abs((earliest + latest) / 2 - at);
}
