/** Why the timeout has its effect. */
import { lengthText, timeText } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(
  { name, now, before: old }: SettingChange,
  run: FinishedRun,
  before: FinishedRun,
): string | undefined {
  if (name !== 'timeout' || typeof now !== 'number' || typeof old !== 'number') return undefined;
  const timeout = lengthText(now);
  const [vote] = stepsIn('vote', run.trace);
  const [former] = stepsIn('vote', before.trace);
  if (vote === undefined) {
    // Acknowledgements also last one timeout, so a node can lose its support without any vote.
    const isSteady = run.trace.steps('role').length === before.trace.steps('role').length;
    return former || isSteady
      ? `A node votes another dead only after ${timeout} without a heartbeat, and no node notices such a silence in this run.`
      : undefined;
  }
  const { process, at, detail } = vote;
  if (former === undefined)
    return now < old
      ? `A silence of ${timeout} is now enough, so ${process} votes ${detail.dead} dead at ${timeText(at)}.`
      : undefined;
  return former.detail.dead === detail.dead && Math.sign(at - former.at) === Math.sign(now - old)
    ? `A vote takes ${timeout} of silence, so the first vote against ${detail.dead} comes at ${timeText(at)} instead of ${timeText(former.at)}.`
    : undefined;
}
