/** The order of messages, between a bar for the cache's content and a bar for the database's. */

import { type Journey, journeyElements, journeysSince } from '../../common/message-elements.ts';
import type { Pair, RunSoFar, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { MS, stateIn, tiles, timeAxis } from '../../toolkit.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database, rowOf } from '../algorithm/database.ts';
import { messageAt, messages, shown, type Value } from '../algorithm/messages.ts';
import { currentKey, recentSteps, sendBehind } from '../story/history.ts';
import { type Period, periodsOf } from './periods.ts';

/** In message delays: the least and the greatest length of the axis, and the room after the latest event. */
const AXIS = { least: 10, most: 26, ahead: 2 };
/** Limits that keep a busy run legible. */
const MAX_EVENTS = 150;
const MAX_LABELS = 10;
/** Arrows end at the edge of a bar: this share of the chart's height from its middle. */
const HALF_BAR = 0.036;
/** A refused set ends short of the bar. */
const REFUSED = 0.06;

interface View {
  readonly key: string;
  readonly lanes: readonly string[];
  readonly trace: Trace;
  /** The network's longest usual delay, µs. */
  readonly delay: number;
  /** The send events of sets that the cache has refused. */
  readonly refused: readonly number[];
  colorOf(value: Value): string;
}

export function orderChart(world: World, run: RunSoFar): Scene {
  const { scenario, trace } = run;
  const key = currentKey(run);
  const lanes = [CACHE, ...scenario.clients, DATABASE];
  const delay = Math.max(MS, scenario.network.delay[1]);
  const [from, to] = timesInView(trace, delay);
  // Bars reach a little past the playhead, so that a new value has room for its label.
  const barsEnd = Math.min(to, world.at + AXIS.ahead * delay);
  const cached = periodsOf(CACHE, key, from, world, run);
  const refusals = recentSteps('refuse', key, trace).filter(({ at }) => at >= from);
  const actual = rowOf(stateIn(database, world, DATABASE), key);
  const offered = [
    ...cached.flatMap(({ entry }) => (entry.kind === 'value' ? [entry.value] : [])),
    ...refusals.map(({ detail }) => detail.value),
  ];
  const colorOf = (value: Value) => (value === actual ? 'green' : offered.includes(value) ? 'fault' : 'neutral');
  const view: View = {
    delay,
    key,
    lanes,
    trace,
    colorOf,
    refused: refusals.map(({ id }) => sendBehind(id, trace)),
  };
  const journeys = journeysSince(trace, Math.max(0, 2 * from - to), Math.min(world.at, to)).filter(
    (one) => one.endsAt > from && isDrawn(one, view),
  );
  const latest = journeys
    .filter(({ fate }) => fate === 'arrived')
    .sort((a, b) => a.endsAt - b.endsAt)
    .at(-1);
  // A dot shows whose arrow it is, where arrows cross the lanes of other clients.
  const starts = journeys
    .filter((one) => scenario.clients.includes(one.from))
    .map((one): Pair => [one.sentAt, lanes.indexOf(one.from)]);
  const marks: readonly XyElement[] = [
    ...cached.map((period) => barOf(period, 0, barsEnd, view)),
    ...periodsOf(DATABASE, key, from, world, run).map((period) => barOf(period, lanes.length - 1, barsEnd, view)),
    ...journeys.flatMap((one, index) =>
      arrowOf(one, from, { isLatest: one === latest, hasLabel: journeys.length - index <= MAX_LABELS }, view),
    ),
    { dots: starts },
    ...refusals.map(
      ({ at }): XyElement => ({
        dots: [[at, REFUSED * lanes.length]],
        crosses: true,
        strong: at === latest?.endsAt,
        color: 'green',
        label: 'refused',
        side: 'below',
      }),
    ),
  ];
  return { cards: tiles(lanes), plots: [{ x: timeAxis(from, to), lanes, marks }] };
}

function timesInView(trace: Trace, delay: number): Pair {
  const latest = trace.length === 0 ? 0 : trace.at(trace.length - 1);
  const to = Math.max(AXIS.least * delay, latest + AXIS.ahead * delay);
  const earliest = trace.length > MAX_EVENTS ? trace.at(trace.length - MAX_EVENTS) : 0;
  return [Math.max(earliest, to - AXIS.most * delay), to];
}

function barOf({ from, until, entry }: Period, y: number, end: number, { key, colorOf }: View): XyElement {
  const bar: Pair = [from, Math.min(until, end)];
  if (entry.kind === 'empty') return { bar, y, dashed: true, label: 'empty' };
  if (entry.kind === 'lease') return { bar, y, dashed: true, color: 'purple', label: `lease for ${entry.holder}` };
  return {
    bar,
    y,
    color: colorOf(entry.value),
    strong: until === Infinity,
    label: `${from === 0 ? `${shown(key)} ` : ''}${shown(entry.value)}`,
  };
}

/** The cache's confirmations matter only if they are lost. Of messages just sent, sentences name only the set. */
function isDrawn({ send, fate, sentAt, endsAt }: Journey, { trace, key }: View): boolean {
  const message = messageAt(trace, send);
  if (message?.payload.key !== key || (fate === 'under way' && endsAt === sentAt && message.type !== 'Set'))
    return false;
  return message.type !== 'Ack' || fate === 'lost';
}

function arrowOf(
  journey: Journey,
  since: number,
  { isLatest, hasLabel }: { readonly isLatest: boolean; readonly hasLabel: boolean },
  { trace, lanes, delay, refused, colorOf }: View,
): readonly XyElement[] {
  const message = messageAt(trace, journey.send);
  if (message === undefined) return [];
  const { type, payload } = message;
  const edge = (refused.includes(journey.send) ? REFUSED : HALF_BAR) * lanes.length;
  const yOf = (id: string) => lanes.indexOf(id) + (id === CACHE ? edge : id === DATABASE ? -edge : 0);
  const isLease = type === 'Miss' && payload.token !== null;
  const color =
    'value' in payload ? colorOf(payload.value) : type === 'Delete' ? 'now' : isLease ? 'purple' : 'neutral';
  // The payload is that of this type, which the compiler cannot follow through the table.
  const caption = messages[type].caption(payload as never);
  const { sentAt, endsAt, from, to } = journey;
  const label = hasLabel ? caption + (endsAt - sentAt > 2 * delay ? ' (slow)' : '') : undefined;
  // A message from before the axis enters at its left edge.
  const hidden = sentAt < since ? (since - sentAt) / (endsAt - sentAt) : 0;
  const startY = yOf(from) + hidden * (yOf(to) - yOf(from));
  const side = type === 'Delete' || from === CACHE || from === DATABASE ? 'right' : 'left';
  return journeyElements({ ...journey, sentAt: Math.max(since, sentAt) }, [startY, yOf(to)], {
    color,
    label,
    side: journey.fate === 'crashed' ? 'left' : side,
    strong: isLatest,
  });
}
