/** The bytes that each application has read, over time: the slope is the throughput. */
import type { Pair, RunSoFar, Scene, Trace, TrueTime, World, XyElement } from '../../toolkit.ts';
import { count, inMs, joined, seriesColor, tiles, timeAxis } from '../../toolkit.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { type Course, coursesOf } from './congestion-chart.ts';

export const progressFigure = { id: 'progress', title: 'Bytes over time', scene: progressChart };

/** A longer transfer is drawn from a sample of its reads. */
const MAX_READS = 500;
/** The latest waits of each kind that are shaded. */
const MAX_SHADED = 20;

interface Transfer extends Course {
  readonly read: number;
  readonly lastReadAt: TrueTime;
}

function progressChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const transfers = coursesOf(world, trace).map((course) => transferOf(course, trace));
  const only = transfers.length === 1 ? transfers[0] : undefined;
  const curves = transfers.flatMap(({ id, curve, roundTrip }, index): XyElement[] => [
    { curve, color: seriesColor(index), strong: true },
    {
      dots: curve.slice(-1),
      color: seriesColor(index),
      label: only || !roundTrip ? id : `${id}: round trip ${inMs(roundTrip, 0)}`,
    },
  ]);
  const waits = only
    ? [
        ...shades(only, trace, 'SYN-SENT', 'handshake', 'yellow'),
        ...shades(only, trace, 'TIME-WAIT', 'TIME-WAIT', 'grey'),
      ]
    : [];
  return {
    cards: tiles(scenario.processes),
    plots: [{ x: timeAxis(0), y: { title: 'Bytes delivered' }, marks: [...waits, ...curves] }],
    caption: only ? ofConnections(only, trace) : ofRoundTrips(transfers),
  };
}

function transferOf(course: Course, trace: Trace): Transfer {
  const reads = stepsIn('deliver', trace, { process: course.peer });
  const stride = Math.ceil(reads.length / MAX_READS);
  const curve: Pair[] = [[0, 0]];
  let read = 0;
  for (const [index, { at, detail }] of reads.entries()) {
    read += detail.data.length;
    if (index % stride === 0 || index === reads.length - 1) curve.push([at, curve.at(-1)?.[1] ?? 0], [at, read]);
  }
  return { ...course, curve, read, lastReadAt: reads.at(-1)?.at ?? 0 };
}

/** The times that the sender spent in a state before its latest delivery. */
function shades(
  { id, lastReadAt }: Transfer,
  trace: Trace,
  state: string,
  label: string,
  color: string,
): readonly XyElement[] {
  return stepsIn('state', trace, { process: id })
    .flatMap(({ at, detail }, index, all): XyElement[] =>
      detail.state === state && at < lastReadAt ? [{ span: [at, all[index + 1]?.at ?? at], color, label }] : [],
    )
    .slice(-MAX_SHADED);
}

function ofConnections({ id, read, lastReadAt }: Transfer, trace: Trace): string {
  const connections = stepsIn('open', trace, { process: id }).filter(({ at }) => at < lastReadAt).length;
  if (read === 0) return `${id} has delivered nothing yet.`;
  const total = `${id} has needed ${inMs(lastReadAt, 0)} for ${bytes(read)} over ${count(connections, 'connection')}.`;
  return connections > 1 ? `Every new connection must wait for its own handshake. ${total}` : total;
}

function ofRoundTrips(transfers: readonly Transfer[]): string {
  const results = transfers
    .filter(({ read }) => read > 0)
    .slice(0, 2)
    .map(({ id, read, lastReadAt }) => `${id} has delivered ${bytes(read)} in ${inMs(lastReadAt, 0)}.`);
  return joined(['The round trip limits TCP: it sends at most one window in each.', ...results]);
}
