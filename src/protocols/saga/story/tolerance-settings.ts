/** The stock decides which sagas go forwards and which go back. */
import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { PAYMENTS, STOCK } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'lamps' || hasWipe(run.scenario.faults)) return undefined;
  const orders = lampOrders(run, 'reserved') + lampOrders(run, 'refused');
  if (orders === 0) return `No order for a lamp reaches ${STOCK}, so the number of lamps decides nothing.`;
  const refused = lampOrders(run, 'refused');
  const supply = `${STOCK} has ${count(Number(change.now), 'lamp')} for ${count(orders, 'order')}`;
  if (refused > 0) return `${supply}, so it refuses ${count(refused, 'order')} that ${PAYMENTS} has already charged.`;
  return lampOrders(before, 'refused') > 0
    ? `${supply}, so it refuses no lamp, and no charge for one has to be undone.`
    : `${supply}, and had enough before too. Spare lamps change no step.`;
}

function lampOrders({ trace }: FinishedRun, outcome: 'reserved' | 'refused'): number {
  return stepsIn('decide', trace).filter(({ detail }) => detail.item === 'lamp' && detail.outcome === outcome).length;
}
