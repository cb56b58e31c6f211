/** Why a changed setting has its effect on this run. */
import { eventsOfKind, type FinishedRun, type SettingChange } from '../../../core/sim/define.ts';
import * as strings from '../strings.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'model.process') return undefined;
  const [restarts = 0, oldRestarts = 0] = [run, before].map(({ trace }) => eventsOfKind(trace, 'restart').length);
  if (change.now === 'crash-stop' && restarts === 0 && oldRestarts > 0) return strings.neverReturns;
  if (change.before === 'crash-stop' && restarts > 0 && oldRestarts === 0) return strings.mayReturn;
  const hasLiar = [run, before].some(({ scenario }) => scenario.faults.some(({ kind }) => kind === 'corrupt'));
  return !hasLiar && restarts === oldRestarts && [change.now, change.before].includes('arbitrary')
    ? strings.nobodyLies
    : undefined;
}
