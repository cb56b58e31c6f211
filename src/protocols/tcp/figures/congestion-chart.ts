/** The saw-tooth: the congestion window grows until a segment is lost, and is halved. */
import type { Pair, RunSoFar, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { heightAt, lengthText, seriesColor, statesIn, tiles, timeAxis } from '../../toolkit.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import type { TcpContext } from '../algorithm/state.ts';
import { windowHistory } from './window-history.ts';

export function coursesOf(world: World, trace: Trace): readonly Course[] {
  return statesIn(tcpProcess, world)
    .filter(({ total, peer }) => total > 0 && peer !== undefined)
    .map((sender) => courseOf(trace, sender));
}

function courseOf(trace: Trace, { id, peer = '', total, settings }: TcpContext) {
  const history = windowHistory(trace, id, settings.initialWindow * settings.mss);
  const curve = history.points.map(({ at, bytes }): Pair => [at, bytes]);
  // Bytes that the path takes in a round trip; 0 if it has no limit.
  const capacity = Math.round((settings.bandwidth * (history.roundTrip ?? 0)) / 1e6);
  return { ...history, id, peer, total, settings, curve, capacity };
}

export type Course = ReturnType<typeof courseOf>;

export function congestionChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const courses = coursesOf(world, trace);
  const only = courses.length === 1 ? courses[0] : undefined;
  const marks = only
    ? explained(only)
    : courses.flatMap(({ id, curve, cuts, roundTrip }, index): XyElement[] => [
        { curve, color: seriesColor(index), label: roundTrip ? `${id}: round trip ${lengthText(roundTrip)}` : id },
        { dots: cuts.map(({ at, bytes }) => [at, bytes]), crosses: true, color: 'fault' },
      ]);
  const roleOf = (process: string) => {
    const last = courses.find(({ id }) => id === process)?.points.at(-1);
    return last ? `window: ${last.bytes} bytes` : '';
  };
  const note = only?.capacity
    ? `The path holds ${only.settings.bandwidth} bytes/s × ${lengthText(only.roundTrip ?? 0)} round trip. Any more waits in a queue, until that overflows.`
    : undefined;
  const title = `Congestion window${only ? ` of ${only.id}` : ''}: bytes allowed in flight`;
  return { cards: tiles(scenario.processes, roleOf), plots: [{ x: timeAxis(0), y: { title }, marks, note }] };
}

/** One sender, with a label on each phase. */
function explained({ curve, cuts, slowStarts, capacity, settings }: Course): readonly XyElement[] {
  const marks: XyElement[] = [
    ...slowStarts
      .filter(({ from, to }) => from < to)
      .map(({ from, to }): XyElement => ({ span: [from, to], label: 'slow start' })),
    { curve, color: 'now', strong: true },
  ];
  // Below the second tooth there is room for a label.
  const tooth = cuts.length > 1 && slowStarts.length === 1 ? 1 : 0;
  const start = cuts[tooth - 1]?.at ?? slowStarts[0]?.to ?? 0;
  const growth = curve.filter(([at]) => at > start && at < (cuts[tooth]?.at ?? Infinity));
  if (growth.length > 2 && growth[2]?.[1] === (growth[1]?.[1] ?? 0) + settings.mss)
    marks.push({
      curve: growth.slice(0, Math.ceil(growth.length * 0.3)),
      color: 'now',
      label: '+1 segment per round trip',
      side: 'below',
    });
  if (capacity > 0)
    marks.push({ rule: 'y', at: capacity, color: 'green', label: `path holds ${capacity} bytes`, side: 'right' });
  // A repeated timeout finds the window at its minimum already.
  const cut = cuts.findLast(({ at, bytes }) => heightAt(curve, at) < bytes) ?? cuts.at(-1);
  if (cut === undefined)
    return curve.some(([, bytes]) => bytes >= settings.ssthresh)
      ? [...marks, { rule: 'y', at: settings.ssthresh, label: `threshold: ${settings.ssthresh} bytes`, side: 'left' }]
      : marks;
  const after = heightAt(curve, cut.at);
  const drop = (at: number, bytes: number) => [bytes, heightAt(curve, at)].map((y): Pair => [at, y]);
  const cause = cut.reason === 'timeout' ? 'timeout' : cut.lost ? 'segment lost' : 'false alarm: nothing lost';
  return [
    ...marks,
    ...cuts
      .slice(-MARKED)
      .map(({ at, bytes }): XyElement => ({ curve: drop(at, bytes), color: 'fault', strong: true })),
    { dots: cuts.map(({ at, bytes }) => [at, bytes]), crosses: true, color: 'fault', label: cause },
    {
      dots: [[cut.at, after]],
      color: 'fault',
      strong: true,
      label: `window: ${cut.bytes} → ${after}`,
      side: 'below',
    },
  ];
}

/** The latest cuts that are drawn in rust. */
const MARKED = 50;
