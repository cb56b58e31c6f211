/** Why the session timeout and the watched node have their effect. */

import { isSame } from '../../../core/base/is-same.ts';
import { lengthText, timeText } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name === 'sessionTimeout') return ofTimeout(change, run, before);
  return change.name === 'watch' ? ofWatch(change, run, before) : undefined;
}

function ofTimeout({ now, before: old }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (typeof now !== 'number' || typeof old !== 'number') return undefined;
  const timeout = lengthText(now);
  const [end] = stepsIn('time-out', run.trace);
  const [former] = stepsIn('time-out', before.trace);
  if (end === undefined) {
    if (former && now > old)
      return `The leader now waits ${timeout} for a sign of life, so it does not end the session of ${former.detail.client} in this run.`;
    if (former) return undefined;
    const [left] = stepsIn('disconnect', run.trace);
    const [leftBefore] = stepsIn('disconnect', before.trace);
    if (!left && !leftBefore)
      return `A session expires only when the leader has heard nothing of it for ${timeout}, which never happens in this run.`;
    return left && leftBefore && Math.sign(left.at - leftBefore.at) === Math.sign(now - old)
      ? `No session expires, but a client leaves a silent server after two thirds of the timeout: now ${lengthText(Math.round((2 * now) / 3))}.`
      : undefined;
  }
  const { client } = end.detail;
  if (former === undefined)
    return now < old
      ? `A silence of ${timeout} is now enough, so the leader gives up on the session of ${client} at ${timeText(end.at)}.`
      : undefined;
  return former.detail.client === client && Math.sign(end.at - former.at) === Math.sign(now - old)
    ? `The leader waits ${timeout} for a sign of life, so it gives up on ${client} at ${timeText(end.at)} instead of ${timeText(former.at)}.`
    : undefined;
}

function ofWatch({ now }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const watched = ({ trace }: FinishedRun) =>
    stepsIn('watch', trace).map(({ process, detail }) => [process, detail.node]);
  if (isSame(watched(run), watched(before)))
    return watched(run).length === 0
      ? 'No client finds another node ahead of its own, so nobody sets a watch.'
      : 'Each waiter has only one node ahead of it, so the node before its own is also the lowest.';
  const wakes = run.trace.steps('wake').length;
  const former = before.trace.steps('wake').length;
  if (now === 'lowest' && wakes > former)
    return `All waiters watch the same node, so its deletion wakes them all. Wake-ups rise from ${former} to ${wakes}.`;
  return now === 'previous' && wakes < former
    ? `Each waiter watches a different node, so a deletion wakes only the next in line. Wake-ups fall from ${former} to ${wakes}.`
    : undefined;
}
