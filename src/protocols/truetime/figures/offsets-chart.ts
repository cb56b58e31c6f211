/** Each clock's error over time, with the writes that it has stamped, and the check that stops its server. */

import type { CoursePoint, Pair, ProcessId, RunSoFar, Scene, World, XyElement } from '../../toolkit.ts';
import { clocksScene, inMs, operationText, pointAt, scanSince, statesIn, tiles } from '../../toolkit.ts';
import { truetimeServer } from '../algorithm/machine.ts';
import { lastSent, stepsIn } from '../algorithm/messages.ts';
import { offsetLimit } from '../algorithm/offset-check.ts';
import { stoppedIn } from '../story/stops.ts';
import { misordered, scanWrites, type Write, wholeMs } from '../story/writes.ts';

/** More dots would merge into a line. */
const MAX_WRITES = 60;

export function offsetsChart(world: World, run: RunSoFar): Scene {
  const { processes, clients } = run.scenario;
  const stopped = stoppedIn(world);
  const { plots = [] } = clocksScene(world, run, ({ id }, { course, since }) => ({
    marks: giveUpElements(run, id, course, since),
  }));
  return {
    cards: tiles([...processes, ...clients], (id) => (stopped.includes(id) ? 'has stopped' : '')),
    plots: plots.map((chart) => {
      const { from = 0 } = chart.x;
      return {
        ...chart,
        marks: [...limitElements(world), ...chart.marks, ...writeElements(run, from), ...stopElements(run, from)],
        note: 'Each dot is a write, on the clock that gave it its timestamp.',
      };
    }),
  };
}

export function stopElement(place: Pair, label: string): XyElement {
  return { dots: [place], crosses: true, color: 'fault', strong: true, label, side: 'above' };
}

/** The limit counts from the median clock, not from true time, which no server knows. */
function limitElements(world: World): readonly XyElement[] {
  const options = statesIn(truetimeServer, world)[0]?.options;
  if (!options?.offsetCheck) return [];
  const errors = world.processes.filter(({ client }) => !client).map(({ clock }) => clock.reading - world.at);
  const median = errors.sort((a, b) => a - b)[errors.length >> 1] ?? 0;
  const limit = offsetLimit(options);
  return [-1, 1]
    .filter((side) => errors.some((error) => Math.sign(error - median) === side))
    .map((side) => ({
      rule: 'y',
      at: median + side * limit,
      dashed: true,
      color: 'fault',
      label: `limit: ${inMs(limit)} apart`,
    }));
}

function writeElements({ trace }: RunSoFar, from: number): readonly XyElement[] {
  const [first] = stepsIn('prepare', trace, { latest: MAX_WRITES });
  const writes = first ? scanSince(scanWrites(), trace, Math.max(from, first.at)) : [];
  const pairs = misordered(writes.filter(({ known }) => known !== undefined));
  const tooLow = pairs.map(([, late]) => late);
  const named = pairs.at(-1) ?? writes.slice(-1);
  return writes.map((write) => ({
    dots: [placeOf(write)],
    color: tooLow.includes(write) ? 'fault' : write.known === undefined ? 'grey' : 'green',
    label: named.includes(write)
      ? `${write.label}: timestamp ${wholeMs(write.timestamp)}${tooLow.includes(write) ? ', too low' : ''}`
      : undefined,
  }));
}

function placeOf({ at, earliest, latest }: Write): Pair {
  return [at, (earliest + latest) / 2 - at];
}

function stopElements({ scenario, trace }: RunSoFar, from: number): readonly XyElement[] {
  if (!scenario.options.offsetCheck) return [];
  return stepsIn('stop', trace, { since: from })
    .filter(({ at }) => at >= from)
    .map(({ id, at, process }) => stopElement([at, (trace.event(id).clock ?? at) - at], `${process} stops itself`));
}

/** The last request that a client has given up, if it was for this server. */
function giveUpElements(
  { trace }: RunSoFar,
  server: ProcessId,
  course: readonly CoursePoint[],
  since: number,
): readonly XyElement[] {
  const event = trace.steps('give-up', trace.countAt(since)).at(-1);
  if (event === undefined) return [];
  const client = trace.lanes[trace.lane(event)];
  const request = lastSent('Request', trace.prefix(event), ({ from }) => from === client);
  if (request?.to !== server) return [];
  const { at, error } = pointAt(course, trace.at(event));
  const operation = operationText({ ...request.payload, value: request.payload.value ?? '' });
  return [
    { dots: [[at, error]], crosses: true, color: 'fault', label: `${client} gives up ${operation}`, side: 'left' },
  ];
}
