/** One request and its reply, against the timeout. */
import type { ProcessId, RunSoFar, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { inMs, messageElements, outagesOf, scanSince, tiles, timeAxis } from '../../toolkit.ts';
import { lastSent, payloadAt } from '../algorithm/messages.ts';
import { boundsNote, SPAN } from './chart.ts';
import { limitsIn, type RoundTrip, scanRoundTrips } from './round-trips.ts';

/** Shows the latest request. The outcome speaks of suspicions, so the end shows the last one that timed out. */
export function requestChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const [client = '', server = ''] = scenario.processes;
  const { bound } = limitsIn(world);
  const trips = scanSince(scanRoundTrips(), trace, world.at - SPAN);
  const trip = trips.findLast(({ suspicion }) => suspicion && world.at >= scenario.duration) ?? trips.at(-1);
  const start = trip?.at ?? 0;
  const length = Math.max(bound, trip?.took ?? 0);
  const marks = trip ? tripElements(trip, server, world, trace) : [];
  const x = timeAxis(Math.max(0, start - length / 10), start + 1.15 * length);
  return {
    cards: tiles([server, client]),
    plots: [{ x, y: { from: -0.45, to: 1.75 }, lanes: [server, client], marks, note: boundsNote(scenario, bound) }],
  };
}

function tripElements(
  { event, at, took, suspicion }: RoundTrip,
  server: ProcessId,
  world: World,
  trace: Trace,
): XyElement[] {
  const { timeout, bound, isUsual } = limitsIn(world);
  const waited = `timeout: ${isUsual ? '2d + r = ' : ''}${inMs(timeout, 0)}`;
  const isShort = timeout < bound;
  const request = trace.next('send', event);
  const number = payloadAt('Request', trace, request)?.request;
  const reply = lastSent('Reply', trace, ({ payload }) => payload.request === number);
  const hasWaited = outagesOf(trace, server, Infinity).some(
    ({ kind, span }) => kind === 'pause' && span[1] === reply?.at,
  );
  const asked = hasWaited ? 'request, read after the pause' : 'request';
  const marks: XyElement[] = [
    ...messageElements(trace, request, world.at, [1, 0], { color: 'now', label: asked, side: 'left' }),
    { bar: [at, at + timeout], y: 1.25, color: isShort ? 'fault' : 'green', label: waited, side: 'right' },
  ];
  if (isShort)
    marks.push({ bar: [at, at + bound], y: 1.52, color: 'green', label: `needed: 2d + r = ${inMs(bound, 0)}` });
  if (reply) {
    const label = took === undefined ? 'reply, not there yet' : 'reply';
    marks.push(...messageElements(trace, reply.send, world.at, [0, 1], { color: 'now', label, side: 'right' }));
  }
  if (suspicion) {
    const label = 'suspects a crash';
    marks.push({ dots: [[trace.at(suspicion.event), 1]], color: 'fault', strong: true, label, side: 'right' });
  }
  return marks;
}
