import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { serversOf } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'processes' || !pushesToAll(run) || !pushesToAll(before)) return undefined;
  const retriesIn = ({ trace }: FinishedRun) => stepsIn('retry', trace).length;
  return retriesIn(run) === retriesIn(before)
    ? `A record is pushed from replica to replica before it is appended, which now takes ${replicasIn(run)} hops instead of ${replicasIn(before)}.`
    : undefined;
}

function replicasIn({ scenario }: FinishedRun): number {
  return serversOf(scenario.processes).length;
}

function pushesToAll(run: FinishedRun): boolean {
  const first = stepsIn('buffer', run.trace).find(({ detail }) => detail.isLast);
  return replicasIn(run) > 1 && first?.detail.chain === replicasIn(run);
}
