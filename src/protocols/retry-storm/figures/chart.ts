/** Load against useful replies, and below it the cause: a wait in the queue that is longer than the timeout. */
import type { Pair, RunSoFar, Scene, World, XyElement } from '../../toolkit.ts';
import { lengthText, pageAt, scanSince, statesIn, tiles, timeAxis } from '../../toolkit.ts';
import { isPort } from '../algorithm/options.ts';
import { port } from '../algorithm/port.ts';
import { sender, surgeOf } from '../algorithm/sender.ts';
import { type Slice, scanSlices } from '../story/flow.ts';

/** µs */
const SLICE = 250_000;

export function loadChart(world: World, { scenario: { duration, processes }, trace }: RunSoFar): Scene {
  const { from, to } = pageAt(world.at, duration);
  const slices = scanSince(scanSlices(to, SLICE, from), trace, from).filter((slice) => slice.from + SLICE <= world.at);
  const { capacity = 0, service = 1, queue = [] } = statesIn(port, world)[0] ?? {};
  const senders = processes.filter((id) => !isPort(id));
  const [start, end] = surgeOf(world);
  const surge: XyElement[] =
    start < Math.min(end, world.at) ? [{ span: [start, Math.min(end, world.at)], color: 'now' }] : [];
  const load: XyElement[] = [
    ...surge.map((element) => ({ ...element, label: 'surge' })),
    ...rateElements(slices),
    { rule: 'y', at: 1e6 / service, label: 'server’s capacity', side: 'right' },
  ];
  const isHolding = world.at < duration && slices.slice(-1).some(({ fresh, begun }) => fresh > begun);
  const note = isHolding ? 'A sender with too many open requests holds new ones back.' : undefined;
  const pastWaits = slices.map((slice): Pair => [slice.from + SLICE, slice.queued * service]);
  const waits = [...surge, ...waitElements(pastWaits, queue.length * service, world)];
  const title = `Wait in the server’s queue${queue.length > capacity ? '' : ` (${capacity} places)`}`;
  const x = timeAxis(from, to);
  return {
    cards: tiles([...senders, 'port'], (id) => (isPort(id) ? `queue: ${queue.length} of ${capacity}` : '')),
    plots: [
      { x, y: { title: 'Requests per second' }, marks: load, note },
      { x, y: { title, unit: 'duration' }, marks: waits, below: true, minor: true },
    ],
  };
}

function rateElements(slices: readonly Slice[]): readonly XyElement[] {
  const rateOf = (count: (slice: Slice) => number) =>
    slices.map((slice): Pair => [slice.from + SLICE, (count(slice) * 1e6) / SLICE]);
  const sent = slices.some(({ retries }) => retries > 0) ? rateOf(({ begun, retries }) => begun + retries) : [];
  const overwrites = slices.some(({ overwritten }) => overwritten > 0);
  const isLate = !overwrites && (slices.at(-1)?.late ?? 0) > 0;
  return [
    { curve: sent, color: 'fault', label: 'sent, with retries', side: 'right', strong: isLate },
    { curve: rateOf(({ done }) => done), color: 'green', filled: true, label: 'replies in time', side: 'right' },
    overwrites
      ? { curve: rateOf((one) => one.overwritten), color: 'pink', strong: true, label: 'overwritten', side: 'right' }
      : { curve: rateOf(({ fresh }) => fresh), color: 'now', label: 'new requests', side: 'right' },
  ];
}

function waitElements(past: readonly Pair[], wait: number, world: World): readonly XyElement[] {
  const timeouts = new Set(statesIn(sender, world).map(({ options }) => options.timeout));
  const label = wait === 0 ? 'no wait' : `wait: ${lengthText(wait)}`;
  return [
    { curve: [...past, [world.at, wait]], filled: true, label, side: 'right' },
    ...[...timeouts].map(
      (at): XyElement => ({ rule: 'y', at, color: 'fault', label: `timeout: ${lengthText(at)}`, side: 'right' }),
    ),
  ];
}
