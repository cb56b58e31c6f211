/** One request and its reply, against the timeout. */
import { inMs } from '../../../core/base/words.ts';
import { type RunSoFar, stateIn, type World } from '../../../core/sim/define.ts';
import {
  messageMarks,
  outagesOf,
  type PlotMark,
  type Scene,
  scanSince,
  tiles,
  timeAxis,
} from '../../../draw/scene/plot/parts.ts';
import { payloadAt } from '../algorithm/messages.ts';
import { timingProcess } from '../algorithm/process.ts';
import { boundsNote, SPAN } from './plot.ts';
import { scanRoundTrips } from './round-trips.ts';

/** Shows the latest request. The outcome speaks of suspicions, so the end shows the last one that timed out. */
export function requestPlot(world: World, { scenario, trace }: RunSoFar): Scene {
  const [client = '', server = ''] = scenario.processes;
  const { timeout = 1, bound = 1 } = stateIn(timingProcess, world, client) ?? {};
  const trips = scanSince(scanRoundTrips(), trace, world.at - SPAN);
  const trip = trips.findLast(({ suspicion }) => suspicion && world.at >= scenario.duration) ?? trips.at(-1);
  const start = trip?.at ?? 0;
  const length = Math.max(bound, trip?.took ?? 0);
  const marks: PlotMark[] = [];
  if (trip !== undefined) {
    const request = trace.next('send', trip.event);
    const number = payloadAt('Request', trace, request)?.request;
    let reply = request;
    while (reply < trace.length && payloadAt('Reply', trace, reply)?.request !== number)
      reply = trace.next('send', reply + 1);
    const hasWaited =
      reply < trace.length &&
      outagesOf(trace, server, Infinity).some(({ kind, span }) => kind === 'pause' && span[1] === trace.at(reply));
    const isShort = timeout < bound;
    marks.push(
      ...messageMarks(trace, request, world.at, [1, 0], {
        color: 'now',
        label: hasWaited ? 'request, read after the pause' : 'request',
        side: 'left',
      }),
      {
        bar: [start, start + timeout],
        y: 1.25,
        color: isShort ? 'fault' : 'green',
        label: `timeout: ${isShort ? 'd' : '2d'} + r = ${inMs(timeout, 0)}`,
        side: 'right',
      },
    );
    if (isShort)
      marks.push({ bar: [start, start + bound], y: 1.52, color: 'green', label: `needed: 2d + r = ${inMs(bound, 0)}` });
    if (reply < trace.length) {
      const label = trip.took === undefined ? 'reply, not there yet' : 'reply';
      marks.push(...messageMarks(trace, reply, world.at, [0, 1], { color: 'now', label, side: 'right' }));
    }
    if (trip.suspicion)
      marks.push({
        dots: [[trace.at(trip.suspicion.event), 1]],
        color: 'fault',
        strong: true,
        label: 'suspects a crash',
        side: 'right',
      });
  }
  const x = timeAxis(Math.max(0, start - length / 10), start + 1.15 * length);
  return {
    cards: tiles([server, client]),
    plots: [{ x, y: { from: -0.45, to: 1.75 }, lanes: [server, client], marks, note: boundsNote(scenario, bound) }],
  };
}
