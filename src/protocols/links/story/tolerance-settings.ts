/** Why a changed setting has its effect on this run. */
import { eventsOfKind, type FinishedRun, isOriginal, type SettingChange } from '../../../core/sim/define.ts';
import * as strings from '../strings.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name } = change;
  const { scenario, trace } = run;
  if (!isOriginal(scenario) || scenario.faults.some(({ kind }) => kind === 'crash' || kind === 'wipe'))
    return undefined;
  const lost = eventsOfKind(trace, 'lost').filter((id) => trace.word(id) === 'loss').length;
  if (name === 'network.transport' && trace.streams && before.trace.streams)
    return scenario.faults.some(({ kind }) => kind === 'corrupt') ? undefined : strings.nothingForged;
  if (name === 'network.duplicate' && scenario.network.duplicate > 0) {
    const arrivals = eventsOfKind(trace, 'receive');
    if (trace.streams) return arrivals.length > 0 ? strings.discardsCopies : undefined;
    return new Set(arrivals.map((id) => trace.cause(id))).size < arrivals.length ? strings.deliversCopies : undefined;
  }
  const isKind = name === 'network.transport' && !scenario.faults.some(({ kind }) => kind === 'corrupt');
  if (lost === 0 || (name !== 'network.loss' && !isKind)) return undefined;
  return trace.streams ? strings.resendsLost : strings.resendsNothing;
}
