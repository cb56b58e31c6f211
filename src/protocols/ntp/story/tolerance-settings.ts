/** How a correction is applied, and what the round trip leaves uncertain. */
import { roundedLength } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (run.scenario.flaws.length > 0) return undefined;
  if (change.name === 'mode') return change.now === 'slew' ? ofMode(run, true) : ofMode(before, false);
  if (change.name !== 'network.delay') return undefined;
  const [first] = stepsIn('exchange', run.trace);
  const [old] = stepsIn('exchange', before.trace);
  if (first === undefined || old === undefined || Math.min(first.detail.delay, old.detail.delay) <= 0) return undefined;
  const half = roundedLength(first.detail.delay / 2);
  const oldHalf = roundedLength(old.detail.delay / 2);
  return half === oldHalf
    ? undefined
    : `An estimate can be wrong by at most half its round trip: for the first reply, ${half} instead of ${oldHalf}.`;
}

/** `run` is the one of the two that prefers to slew. */
function ofMode({ scenario, trace }: FinishedRun, isSlewedNow: boolean): string | undefined {
  const corrections = stepsIn('adjust', trace).filter(({ detail }) => detail.by !== 0);
  if (corrections.length === 0) return 'No clock is corrected in this run, so there is nothing to step or slew.';
  const [largest] = corrections
    .filter(({ detail }) => detail.mode === 'slew')
    .toSorted((a, b) => Math.abs(b.detail.by) - Math.abs(a.detail.by));
  if (largest === undefined) {
    const threshold = roundedLength(Number(scenario.options.threshold ?? options.threshold.fallback));
    return `Every correction is ${threshold} or more, and such a large error is stepped in either mode.`;
  }
  const { process, detail } = largest;
  const size = roundedLength(Math.abs(detail.by));
  const rate = Number(scenario.options.slewRate ?? options.slewRate.fallback);
  const time = roundedLength((Math.abs(detail.by) * 1_000_000) / rate);
  return isSlewedNow
    ? `${process} runs its clock ${rate / 10_000} % ${detail.by > 0 ? 'faster' : 'slower'} instead of jumping, so a correction of ${size} needs ${time}.`
    : `A step corrects the whole error at once. Slewing needs ${time} for ${size}, but the clock does not jump.`;
}
