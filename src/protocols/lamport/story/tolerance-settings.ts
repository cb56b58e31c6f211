/** A delay matters only through the order of events. */
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import * as strings from '../strings.ts';
import { keepsOrder, reorderedProcess } from './event-order.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'network.delay') return undefined;
  if (keepsOrder(run, before)) return strings.whySameOrder;
  const process = reorderedProcess(run, before);
  return process && strings.whyOtherOrder(process);
}
