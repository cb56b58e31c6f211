/** Load against useful replies, and below it the cause: a wait in the queue that is longer than the timeout. */
import { lengthText } from '../../../core/base/words.ts';
import { type RunSoFar, statesIn, type World } from '../../../core/sim/define.ts';
import {
  type Pair,
  type PlotMark,
  pageAt,
  type Scene,
  scanSince,
  tiles,
  timeAxis,
} from '../../../draw/scene/plot/parts.ts';
import { isPort } from '../algorithm/options.ts';
import { port } from '../algorithm/port.ts';
import { sender, surgeOf } from '../algorithm/sender.ts';
import { overwrites, type Slice, scanSlices } from '../story/flow.ts';

/** µs */
const SLICE = 250_000;

export function loadPlot(world: World, { scenario: { duration, processes, flaws }, trace }: RunSoFar): Scene {
  const { from, to } = pageAt(world.at, duration);
  const slices = scanSince(scanSlices(to, SLICE, from), trace, from).filter((slice) => slice.from + SLICE <= world.at);
  const { capacity = 0, service = 1, queue = [] } = statesIn(port, world)[0] ?? {};
  const curveOf = (value: (slice: Slice) => number) => slices.map((slice): Pair => [slice.from + SLICE, value(slice)]);
  const rateOf = (count: (slice: Slice) => number) => curveOf((slice) => (count(slice) * 1e6) / SLICE);
  const senders = processes.filter((id) => !isPort(id));
  const [start, end] = surgeOf(world);
  const surge: PlotMark[] =
    start < Math.min(end, world.at) ? [{ span: [start, Math.min(end, world.at)], color: 'now' }] : [];
  const hasRetries = slices.some(({ retries }) => retries > 0);
  const vanished = flaws.includes('overwrite') ? overwrites(trace, from) : [];
  const vanishedIn = (slice: Slice) => vanished.filter((at) => at >= slice.from && at < slice.from + SLICE).length;
  const load: PlotMark[] = [
    ...surge.map((mark) => ({ ...mark, label: 'surge' })),
    {
      curve: hasRetries ? rateOf(({ begun, retries }) => begun + retries) : [],
      color: 'fault',
      label: 'sent, with retries',
      side: 'right',
      strong: vanished.length === 0 && (slices.at(-1)?.late ?? 0) > 0,
    },
    {
      curve: vanished.length > 0 ? rateOf(vanishedIn) : [],
      color: 'pink',
      strong: true,
      label: 'overwritten',
      side: 'right',
    },
    { curve: rateOf(({ done }) => done), color: 'green', filled: true, label: 'replies in time', side: 'right' },
    {
      curve: vanished.length > 0 ? [] : rateOf(({ fresh }) => fresh),
      color: 'now',
      label: 'new requests',
      side: 'right',
    },
    { rule: 'y', at: 1e6 / service, label: 'server’s capacity', side: 'right' },
  ];
  const pastWaits = curveOf(({ queued }) => queued * service);
  return {
    cards: tiles([...senders, 'port'], (id) => (isPort(id) ? `queue: ${queue.length} of ${capacity}` : '')),
    plots: [
      {
        x: timeAxis(from, to),
        y: { title: 'Requests per second' },
        marks: load,
        note:
          world.at < duration && slices.slice(-1).some(({ fresh, begun }) => fresh > begun)
            ? 'A sender with too many open requests holds new ones back.'
            : undefined,
      },
      {
        x: timeAxis(from, to),
        y: {
          title: `Wait in the server’s queue (${flaws.includes('no-limit') ? 'no limit' : `${capacity} places`})`,
          unit: 'duration',
        },
        marks: [...surge, ...waitMarks(pastWaits, queue.length * service, world)],
        below: true,
        minor: true,
      },
    ],
  };
}

function waitMarks(past: readonly Pair[], wait: number, world: World): readonly PlotMark[] {
  const timeouts = new Set(statesIn(sender, world).map(({ options }) => options.timeout));
  const label = wait === 0 ? 'no wait' : `wait: ${lengthText(wait)}`;
  return [
    { curve: [...past, [world.at, wait]], filled: true, label, side: 'right' },
    ...[...timeouts].map(
      (at): PlotMark => ({ rule: 'y', at, color: 'fault', label: `timeout: ${lengthText(at)}`, side: 'right' }),
    ),
  ];
}
