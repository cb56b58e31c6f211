/**
 * Whether the messages drawn on a clock's sheet keep FIFO, causal and total order. A receipt is a delivery. The claims
 * of the Broadcast topic differ in one point: here a delivery that is not drawn is unknown, and not missing.
 */

import type { ProcessId } from '../../core/model/scenario.ts';
import { compare } from '../../core/model/trace/causality.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { AT_ONCE, strokesOf } from '../../core/sim/strokes/strokes.ts';

/** All that one event sends. */
export interface SheetMessage {
  readonly stamp: EventId;
  readonly sender: ProcessId;
  readonly sends: readonly EventId[];
  /** The first delivery at each process that an arrow points to, or `NEVER`. */
  readonly deliveries: ReadonlyMap<ProcessId, EventId>;
}

export const NEVER = Infinity;

/** `process` delivers `early` when it has not delivered `late`. For total order, `other` delivers `late` first. */
export interface Breach {
  readonly process: ProcessId;
  readonly early: SheetMessage;
  readonly late: SheetMessage;
  readonly other?: ProcessId;
}

export const ORDERS = ['fifo', 'causal', 'total'] as const;
export type Order = (typeof ORDERS)[number];
/** `undecided`: no two deliveries test the order, or it depends on a delivery that is not drawn. */
export type OrderVerdict = 'holds' | 'undecided' | Breach;

/** In the order of their sends. */
type Pair = readonly [SheetMessage, SheetMessage];

/** undefined: the run has no broadcast, or a receipt that is not a delivery. */
export function ordersOf(run: Simulation): Readonly<Record<Order, OrderVerdict>> | undefined {
  const messages = sheetMessages(run);
  if (!messages.some(isBroadcast) || messages.some((one) => isHoldBack(run, one, messages))) return undefined;
  const pairs = messages.flatMap((second, place) => messages.slice(0, place).map((first): Pair => [first, second]));
  return {
    fifo: overall(pairs.filter(([a, b]) => a.sender === b.sender).flatMap(precedence)),
    causal: overall(pairs.filter(([a, b]) => compare(run.trace, a.stamp, b.stamp) === 'before').flatMap(precedence)),
    total: overall(pairs.flatMap(agreement)),
  };
}

export function sheetMessages(run: Simulation): readonly SheetMessage[] {
  const messages = new Map<EventId, SheetMessage>();
  for (const { from, to, send, stamps } of run.protocol.logicalClock ? strokesOf(run) : []) {
    if (to === undefined || send === undefined) continue;
    const known = messages.get(stamps.from);
    const first = Math.min(stamps.to ?? NEVER, known?.deliveries.get(to.process) ?? NEVER);
    const deliveries = new Map(known?.deliveries).set(to.process, first);
    messages.set(stamps.from, {
      stamp: stamps.from,
      sender: from.process,
      sends: [...(known?.sends ?? []), send],
      deliveries,
    });
  }
  return [...messages.values()];
}

function isBroadcast({ deliveries }: SheetMessage): boolean {
  return deliveries.size > 1;
}

/** Lectures draw a message that is held back as an arc from its receipt to its delivery. */
function isHoldBack({ trace }: Simulation, arc: SheetMessage, messages: readonly SheetMessage[]): boolean {
  const receipts = messages.map(({ deliveries }) => deliveries.get(arc.sender) ?? NEVER).filter((id) => id < NEVER);
  const isArc = !isBroadcast(arc) && arc.deliveries.has(arc.sender);
  return isArc && receipts.some((id) => trace.at(id) + AT_ONCE === trace.at(arc.stamp));
}

function overall(verdicts: readonly OrderVerdict[]): OrderVerdict {
  const isShown = verdicts.length > 0 && !verdicts.includes('undecided');
  return verdicts.find((one) => typeof one === 'object') ?? (isShown ? 'holds' : 'undecided');
}

/** Many figures leave out the sender's own delivery, and a single arrow is meant for one process. */
function precedence([cause, effect]: Pair): readonly OrderVerdict[] {
  return [...effect.deliveries].flatMap(([process, delivery]): readonly OrderVerdict[] => {
    const before = cause.deliveries.get(process);
    if (delivery === NEVER) return [];
    if (before === undefined) return isBroadcast(cause) && process !== cause.sender ? ['undecided'] : [];
    return [before < delivery ? 'holds' : { process, early: effect, late: cause }];
  });
}

function agreement([late, early]: Pair): readonly OrderVerdict[] {
  const at = ({ deliveries }: SheetMessage, id: ProcessId) => deliveries.get(id) ?? NEVER;
  const withBoth = [...late.deliveries.keys()].filter((id) => Math.max(at(late, id), at(early, id)) < NEVER);
  const process = withBoth.find((id) => at(early, id) < at(late, id));
  const other = withBoth.find((id) => at(early, id) > at(late, id));
  return withBoth.length < 2 ? [] : [process && other ? { process, early, late, other } : 'holds'];
}
