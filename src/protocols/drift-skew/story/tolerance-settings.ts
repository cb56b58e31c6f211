/** The assumed drift must cover the real one. */
import { lengthText } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { misses } from '../claims/claims.ts';

export function ofSetting({ name, now }: SettingChange, { scenario, trace }: FinishedRun): string | undefined {
  if (name !== 'bound') return undefined;
  if (scenario.flaws.includes('ignore-drift'))
    return 'These servers leave the drift out of the error that they allow for, so the bound changes no reading.';
  const drifts = scenario.faults.filter((fault) => fault.kind === 'drift');
  const allowed = `The error that a server allows for grows by ${lengthText(Number(now))} a second`;
  const miss = stepsIn('read', trace).find(({ at, detail }) => misses(detail, at));
  if (miss === undefined)
    return drifts.every(({ ppm }) => Math.abs(ppm) <= Number(now))
      ? `${allowed}, and no clock drifts faster than that.`
      : undefined;
  const [drift, other] = drifts.filter(({ process, at }) => process === miss.process && at < miss.at);
  const isMoved = scenario.faults.some((fault) => fault.kind === 'skew' && fault.process === miss.process);
  if (isMoved && (drift?.ppm ?? 0) === 0 && !other)
    return `The bound covers only drift, and the clock of ${miss.process} is wrong because it was set wrong.`;
  return drift && !other && !isMoved && Math.abs(drift.ppm) > Number(now)
    ? `${allowed}, but the clock of ${miss.process} drifts by ${lengthText(Math.abs(drift.ppm))} a second.`
    : undefined;
}
