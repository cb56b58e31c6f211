/** The orders of a sheet's broadcasts, in words. */

import * as strings from '#strings/orders.ts';
import { joined } from '../../core/base/words.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { fieldOf } from '../../core/scenario/query/event-fields.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { arrowLabel, laneLabel, stampLabel } from '../marks/diagram-labels.ts';
import { NEVER, type Order, type OrderVerdict, ordersOf, type SheetMessage, sheetMessages } from './sheet-orders.ts';

export const ORDER_NAMES: Readonly<Record<Order, string>> = {
  fifo: strings.fifo,
  causal: strings.causal,
  total: strings.total,
};

/** undefined: the run has no broadcast. */
export function ordersText(run: Simulation): string | undefined {
  const orders = ordersOf(run);
  if (orders === undefined) return undefined;
  const tell = (order: Order) => tellOrder(run, order, orders[order]);
  // A pair that breaks FIFO order also breaks causal order.
  const causal = typeof orders.fifo === 'object' ? strings.failsToo(strings.causal) : tell('causal');
  return joined([strings.asDrawn, tell('fifo'), causal, tell('total')]);
}

export function tellOrder(run: Simulation, order: Order, verdict: OrderVerdict): string {
  const name = ORDER_NAMES[order];
  if (typeof verdict === 'string') return (verdict === 'holds' ? strings.holds : strings.isUndecided)(name);
  const { process, early, late, other } = verdict;
  const words = [name, shortLabel(run, process), messageName(run, early), messageName(run, late)] as const;
  if (other !== undefined) return strings.disagree(...words, shortLabel(run, other));
  return (late.deliveries.get(process) === NEVER ? strings.deliversWithout : strings.deliversEarly)(...words);
}

/** The author's label, unless another message has it too. */
function messageName(run: Simulation, message: SheetMessage): string {
  const { trace } = run;
  const labelOf = ({ sends, stamp }: SheetMessage) =>
    sends.map((send) => arrowLabel(run, send)).find(Boolean) ?? stampLabel(run, stamp);
  const label = labelOf(message);
  if (label && sheetMessages(run).filter((one) => labelOf(one) === label).length === 1) return label;
  const sent = trace
    .steps('stamp')
    .filter((id) => trace.lane(id) === trace.lane(message.stamp) && fieldOf(trace, id, 'of') === 'send');
  const sender = shortLabel(run, message.sender);
  return sent.length === 1 ? strings.onlyMessage(sender) : strings.nthMessage(sender, sent.indexOf(message.stamp) + 1);
}

/** “A” for the usual “Process A”. An author's name stays whole. */
function shortLabel(run: Simulation, process: ProcessId): string {
  const label = laneLabel(run, process);
  return label === run.protocol.names?.[process] ? label.replace(/.* /, '') : label;
}
