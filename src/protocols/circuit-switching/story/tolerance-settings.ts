/** Why a changed setting has its effect on this run. */
import { count } from '../../../core/base/words.ts';
import { type FinishedRun, isOriginal, type SettingChange, type Trace } from '../../../core/sim/define.ts';
import { PHONE, sendersIn } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { hasCircuits, switchIn } from '../algorithm/switch.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name } = change;
  const { scenario, trace, world } = run;
  if (!isOriginal(scenario) || !['switching', 'processes', 'burst'].includes(name)) return undefined;
  if (stepsIn('file', trace).length === 0) return undefined;
  if (hasCircuits(switchIn(world)))
    return name === 'burst'
      ? 'A file of any size uses only the slots of its own sender, so the call never waits for it.'
      : `Each sender, like the phone, owns one slot in ${sendersIn(scenario.processes).length}. It never waits for the others, but cannot use their empty slots.`;
  const ahead = mostAhead(trace);
  const old = mostAhead(before.trace);
  if (name === 'switching')
    return `All share one queue: a file can use every free slot, but a voice packet finds up to ${count(ahead, 'packet')} ahead of it.`;
  return (ahead - old) * (Number(change.now) - Number(change.before)) > 0
    ? `Files share one queue with the call, so a voice packet now finds up to ${count(ahead, 'packet')} ahead of it, instead of ${old}.`
    : undefined;
}

function mostAhead(trace: Trace): number {
  return stepsIn('enqueue', trace).reduce(
    (most, { detail }) => (detail.sender === PHONE ? Math.max(most, detail.ahead) : most),
    0,
  );
}
