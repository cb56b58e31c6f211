/** The latest items of the sender, and under each what the receiver has of it. An outsider may forge items. */

import { type Delivery, deliveries } from '../../common/deliveries.ts';
import type { Card, Cell, EventId, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, eventsOfKind } from '../../toolkit.ts';
import { FORGED_FROM, isForged, payloadAt, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

const SHOWN = 8;
/** The scene follows a receiver that is at most so many items behind. */
const MAX_BEHIND = 200;
/** Accepted items that stay in view before the receiver's position. */
const CONTEXT = 3;

export function scene(world: World, { scenario, trace, preparedFaults = [] }: RunSoFar): Scene {
  const [sender = '', receiver = '', outsider] = scenario.processes;
  const items = itemsInView(trace);
  const others = outsider === undefined ? [] : deliveries(trace, outsider, receiver, SHOWN);
  const forged = [...items, ...others].filter(isForged);
  const hasForger = [...preparedFaults, ...scenario.faults].some(({ kind }) => kind === 'corrupt');
  const isAttacked = scenario.faults.some((fault) => fault.kind === 'corrupt' && fault.process === outsider);
  const accepted = stepsIn('accept', trace, { latest: 2 * SHOWN }).map(({ detail }) => detail.number);
  const awaited = Math.max(0, ...accepted.filter((number) => number < FORGED_FROM)) + 1;
  const receiverCard: Card = {
    role: eventsOfKind(trace, 'restart').some((id) => trace.lane(id) === 1) ? strings.restarted : '',
    tone: [...items, ...forged].some(isWrong) ? 'fault' : 'following',
    rows: [
      { label: strings.got, cells: items.map(receivedCell) },
      ...(isAttacked ? [{ label: strings.alsoGot, cells: others.filter(isForged).map(receivedCell) }] : []),
    ],
    note: forgeryNote(forged, sender) ?? streamNote(items, awaited),
  };
  const outsiderCard: Card = others.some(isForged)
    ? { role: strings.forges, tone: 'fault', rows: [{ label: strings.asSender(sender), value: strings.forgedItem }] }
    : { role: strings.isIgnored, idle: true, tone: 'neutral' };
  const senderCard: Card = {
    role: '',
    tone: 'following',
    rows: [
      {
        label: strings.sent,
        cells: items.map((item) =>
          hasForger ? textOf(item) : item.isResent ? { text: strings.resent, color: 'now' } : strings.sent,
        ),
      },
    ],
  };
  return {
    layout: 'stack',
    // Forged items have no place among the sender's numbers.
    logs: hasForger
      ? undefined
      : {
          of: [sender, receiver],
          right: scenario.processes.slice(2),
          ruler: strings.itemRuler,
          first: items[0]?.number ?? 1,
          at: { Item: 'number' },
        },
    cards: cardsOf(world, ({ id }) => (id === sender ? senderCard : id === receiver ? receiverCard : outsiderCard)),
  };
}

/** The latest items or, on a reliable link, those around the receiver's position. */
export function itemsInView(trace: Trace): readonly Delivery[] {
  const [sender = '', receiver = ''] = trace.lanes;
  const latest = deliveries(trace, sender, receiver, SHOWN);
  if (!trace.streams || latest.length < SHOWN) return latest;
  const accepted = stepsIn('accept', trace, { latest: 5 * SHOWN }).filter(({ detail }) => detail.number < FORGED_FROM);
  const position = accepted.find(({ at }) => at === trace.at(trace.length - 1)) ?? accepted.at(-1);
  const behind = (latest.at(-1)?.number ?? 0) - (position?.detail.number ?? 0) + CONTEXT;
  return behind <= SHOWN || behind > MAX_BEHIND ? latest : deliveries(trace, sender, receiver, behind).slice(0, SHOWN);
}

/** The outsider's own items have the same numbers as the sender's, so they go without. */
export function sceneCaption(send: EventId, { scenario, trace }: RunSoFar): string | undefined {
  const isOwn = (payloadAt('Item', trace, send)?.number ?? 0) < FORGED_FROM;
  return isOwn && trace.lanes[trace.lane(send)] === scenario.processes[2] ? strings.strayItem : undefined;
}

function isWrong(item: Delivery): boolean {
  return ['lost', 'late', 'doubled'].includes(item.fate) || (isForged(item) && item.fate === 'delivered');
}

function textOf(item: Delivery): string {
  return isForged(item) ? strings.fake : String(item.number);
}

function receivedCell(item: Delivery): Cell {
  const text = textOf(item);
  switch (item.fate) {
    case 'delivered':
      return { text, color: isForged(item) ? 'red' : 'green', style: 'solid' };
    case 'doubled':
      return { text: `${text}, ${text}`, color: 'now', style: 'solid' };
    case 'late':
      return { text, color: 'orange', style: 'solid' };
    case 'held':
      return { text: strings.held, color: 'yellow' };
    case 'missing':
      return { text: '?', color: 'red', style: 'dashed' };
    case 'lost':
      return { text: strings.lost, color: 'red', style: 'dashed' };
    case 'refused':
      return { text, style: 'struck' };
    default:
      return { style: 'dashed' };
  }
}

function forgeryNote(forged: readonly Delivery[], sender: string): string | undefined {
  if (forged.some(({ fate }) => fate === 'refused')) return strings.refusesFakes(sender);
  return forged.some(isWrong) ? strings.takesFakes(sender) : undefined;
}

function streamNote(items: readonly Delivery[], awaited: number): string | undefined {
  const numbers = (fate: Delivery['fate']) => items.filter((item) => item.fate === fate).map(textOf);
  if (numbers('held').length > 0) return strings.holdsLaterBack(awaited);
  if (numbers('missing').length > 0) return strings.waitsFor(awaited);
  return numbers('late').length > 0 ? strings.gotOutOfOrder(numbers('late')) : undefined;
}
