/** The calls over time: requests, the server's work on each, and replies. */
import * as common from '#strings/scene.ts';
import { type Journey, journeyElements, journeysSince, recentTimes } from '../../common/message-elements.ts';
import type { Bar, Pair, RunSoFar, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { cardsOf, roundedLength } from '../../toolkit.ts';
import { isBroker, serverOf } from '../algorithm/cast.ts';
import { keyOf } from '../algorithm/client.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

/** The least time that is shown of synchronous calls, µs. */
const SHOWN = 1_100_000;
const MAX_MESSAGES = 40;
/** Work that overlaps is stacked in so many rows, each this share of the chart's height. */
const STACK = { rows: 3, height: 0.085 };

type Work = Bar & { readonly key: string | undefined };

export function callsChart(world: World, { scenario: { processes, clients, options }, trace }: RunSoFar): Scene {
  const server = serverOf(processes);
  const lanes = [...clients, ...processes.filter(isBroker), server];
  const x = recentTimes(trace, options.style === 'asynchronous' ? SHOWN / 2 : SHOWN);
  const journeys = journeysSince(trace, x.from, world.at).slice(-MAX_MESSAGES);
  const works = worksIn(world, trace, journeys);
  const arrows = journeys.flatMap((one) => {
    const key = keyIn(one, trace);
    const levelOf = (id: string) => (id === server && works.find((work) => work.key === key)?.y) || lanes.indexOf(id);
    const isReply = lanes.indexOf(one.to) < lanes.indexOf(one.from);
    const alike = journeys.filter(({ from, to }) => from === one.from && to === one.to);
    const label = one === alike.at(isReply ? -1 : 0) ? (isReply ? strings.reply : common.request) : undefined;
    return journeyElements(one, [levelOf(one.from), levelOf(one.to)], {
      color: key,
      label,
      side: isReply ? 'right' : 'left',
    });
  });
  const marks = [...works.map(({ key, ...work }) => ({ ...work, color: key })), ...arrows, ...totalElements(trace)];
  return { cards: cardsOf(world, () => ({ role: '', tone: 'neutral' })), plots: [{ x, lanes, marks }] };
}

function totalElements(trace: Trace): readonly XyElement[] {
  const total = totalOf(trace);
  if (total === undefined) return [];
  const above = (at: number): Pair => [at, -0.15];
  return [{ arrow: [above(total.from), above(total.to)], both: true, color: 'now', strong: true, label: total.text }];
}

function keyIn({ send, from, to }: Journey, trace: Trace): string | undefined {
  const message = messageAt(trace, send);
  if (message === undefined || message.type === 'Ack') return undefined;
  if (message.type === 'Deliver') return keyOf(message.payload.client, message.payload.payment.request);
  return keyOf(message.type === 'Reply' || message.type === 'Confirm' ? to : from, message.payload.request);
}

/** A booking is caused by a timer, which the arrival of its payment has set. Unfinished work is dashed. */
function worksIn(world: World, trace: Trace, journeys: readonly Journey[]): readonly Work[] {
  const lanes = world.processes.length;
  const done = stepsIn('book', trace, { latest: MAX_MESSAGES }).map(({ id, at, detail }) => ({
    key: keyOf(detail.client, detail.request),
    bar: [trace.at(trace.cause(trace.cause(id))), at] as const,
    label: strings.booksPayment(detail.request),
    side: 'below' as const,
  }));
  const timers = world.processes.flatMap((one) => one.timers).filter(({ name }) => name === 'work');
  const open = journeys
    .filter(({ fate, endsAt }) => fate === 'arrived' && timers.some(({ setAt }) => setAt === endsAt))
    .map((one) => ({
      key: keyIn(one, trace),
      bar: [one.endsAt, world.at] as const,
      label: strings.works,
      dashed: true,
    }));
  return [...done, ...open]
    .sort((a, b) => a.bar[0] - b.bar[0])
    .map((work, index, all) => {
      const row = all.slice(0, index).filter(({ bar }) => bar[1] > work.bar[0]).length % STACK.rows;
      return { ...work, y: lanes - 1 + row * STACK.height * lanes };
    });
}

/** The time that a few payments took together, if all are answered and one was always under way. */
export function totalOf(trace: Trace) {
  const ends = stepsIn('answered', trace, { latest: MAX_MESSAGES }).map(({ at }) => at);
  if (ends.length < 2 || ends.length === MAX_MESSAGES) return undefined;
  const starts = trace
    .calls(0, trace.length)
    .filter((id) => trace.kind(id) !== 'respond')
    .map((id) => trace.at(id));
  if (starts.length !== ends.length || starts.some((start, index) => start > (ends[index - 1] ?? start)))
    return undefined;
  const from = Math.min(...starts);
  const to = Math.max(...ends);
  return { from, to, text: strings.took(ends.length, roundedLength(to - from)) };
}
