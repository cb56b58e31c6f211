/** Why a changed setting has its effect on this run. */
import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'code') return undefined;
  const {
    processes: [client],
    faults,
  } = run.scenario;
  const [rejected = 0, oldRejected = 0] = [run, before].map(
    ({ trace }) => stepsIn('reject', trace).filter(({ detail }) => detail.reason === 'checksum').length,
  );
  const corrected = stepsIn('correct', run.trace).length;
  if (rejected + oldRejected + corrected + stepsIn('correct', before.trace).length === 0)
    return 'Neither code finds a flipped bit in this run, so there is nothing to correct.';
  if (change.now === 'checksum')
    return rejected > 0
      ? `A checksum shows that an answer is damaged, but not where, so ${client} rejects ${count(rejected, 'answer')}.`
      : undefined;
  if (corrected === 0)
    return rejected > 0
      ? `The Hamming code corrects only one flipped bit in a block. This damage is larger, so ${client} still rejects it.`
      : undefined;
  return faults.every((one) => one.kind !== 'corrupt' || one.behaviour === 'flip-bit')
    ? `The check bits point to the flipped bit, so ${client} repairs the damaged answers instead of rejecting them.`
    : undefined;
}
