/** Two writes on an axis of true time: what the server's clock said, the timestamp, and the wait until it has passed. */

import type { RunSoFar, Scene, Trace, TrueTime, World, XyElement } from '../../toolkit.ts';
import { eventsOfKind, messageElements, signed, tiles, timeAxis } from '../../toolkit.ts';
import { ownerOf, stepsIn } from '../algorithm/messages.ts';
import { stoppedIn } from '../story/stops.ts';
import { latestWrites, misordered, missesTrueTime, type Write, wholeMs } from '../story/writes.ts';
import { stopElement } from './offsets-chart.ts';

/** From a server's lane to the interval of its clock, in lanes. */
const BESIDE = 0.42;

export function commitWaitChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const { processes, clients, workload, rules } = scenario;
  const failure = world.at < scenario.duration ? failureAt(world.at, trace) : undefined;
  const pair = failure ? [] : writesToShow(world, { scenario, trace });

  // On the axis, the interval of a wrong clock would look like an event at another time.
  const hasIntervals = !pair.some(missesTrueTime);
  const times = pair.flatMap(({ sent, earliest, latest, timestamp, at, answered = at }) => [
    sent,
    ...(hasIntervals ? [earliest, timestamp] : []),
    answered,
    at + latest - earliest,
  ]);
  if (failure) times.push(world.at, ...failure.sends.map((id) => trace.at(id)));
  const stopped = stoppedIn(world);
  const stops = stopped.flatMap((process) => stepsIn('stop', trace, { process, latest: 1 }));
  if (times.length > 0 && stops.some(({ at }) => at === world.at)) times.push(world.at);
  const from = times.length === 0 ? 0 : Math.min(...times);
  const to = times.length === 0 ? scenario.duration : Math.max(...times);
  const margin = (to - from) / 16;
  const busy = processes.filter(
    (id) =>
      stopped.includes(id) ||
      workload.some(({ key }) => ownerOf(key ?? '', processes) === id) ||
      pair.some(({ server }) => server === id),
  );
  // Clients stand between the first two servers, so that few arrows cross a lane.
  const lanes = busy.toSpliced(1, 0, ...clients);
  const roleOf = (process: string) => {
    const reading = world.processes.find(({ id }) => id === process)?.clock.reading ?? 0;
    return busy.includes(process)
      ? `clock ${signed(reading - world.at).replace('.0 ', ' ')}`
      : clients.includes(process)
        ? ''
        : 'idle';
  };
  const last = pair.at(-1);
  const misplaced = misordered(pair.filter(({ known }) => known !== undefined))[0]?.[1];
  return {
    cards: tiles([...processes, ...clients], roleOf),
    plots: [
      {
        x: {
          ...timeAxis(times.length > 0 ? from - (hasIntervals ? 1 : 4) * margin : 0, to + margin),
          title: 'true time',
        },
        y: { from: -0.85, to: lanes.length - (busy.length > 1 ? 0.25 : 0.5) },
        lanes,
        marks: [
          ...stops
            .filter(({ at }) => at <= to)
            .map(({ at, process }) =>
              stopElement([Math.max(at, from), lanes.indexOf(process)], `stopped at ${wholeMs(at)} ms`),
            ),
          ...overlapOf(pair, world.at),
          ...(failure ? failureElements(failure, lanes, trace) : []),
          ...pair.flatMap((write) => [
            ...stampElements(write, lanes, hasIntervals, write === misplaced),
            ...elementsOf(write, lanes, world.at),
          ]),
        ],
        note: last && noteOn(last, rules === undefined),
      },
    ],
  };
}

/** The outcome speaks of the last two writes that are done. */
function writesToShow(world: World, { scenario: { duration, processes }, trace }: RunSoFar): readonly Write[] {
  if (world.at < duration) return latestWrites(trace);
  const done = latestWrites(trace, 2 + processes.length).filter(({ known }) => known !== undefined);
  return done.length >= 2 ? done.slice(-2) : latestWrites(trace);
}

function noteOn({ earliest, latest, at, known }: Write, isAsPublished: boolean): string {
  const error = `A clock may be off by ε = ${wholeMs((latest - earliest) / 2)} ms.`;
  const wait = known === at ? 'does not wait' : 'waits about 2ε, until it is past';
  return isAsPublished ? `${error} A server takes the latest possible time as the timestamp, and ${wait}.` : error;
}

/** The request that a client gives up at this instant, with all messages of it. */
function failureAt(now: TrueTime, trace: Trace) {
  const event = trace.steps('give-up', trace.countAt(now - 1)).at(-1);
  if (event === undefined) return undefined;
  const client = trace.lane(event);
  const invoke = eventsOfKind(trace, 'invoke').findLast((id) => id < event && trace.lane(id) === client) ?? event;
  const sends = eventsOfKind(trace, 'send').filter(
    (id) => id > invoke && id < event && [trace.from(id), trace.to(id)].includes(client),
  );
  return { event, sends };
}

function failureElements(
  { event, sends }: NonNullable<ReturnType<typeof failureAt>>,
  lanes: readonly string[],
  trace: Trace,
): readonly XyElement[] {
  const yOf = (lane: number) => lanes.indexOf(trace.lanes[lane] ?? '');
  const now = trace.at(event);
  return [
    { bar: [trace.at(sends[0] ?? event), now], y: yOf(trace.lane(event)), dashed: true, label: 'waits for a reply' },
    ...sends.flatMap((id, index) => {
      const label = trace.word(id) === 'Reply' ? 'reply' : index === 0 ? 'request' : 'retry';
      return messageElements(trace, id, now, [yOf(trace.from(id)), yOf(trace.to(id))], { label });
    }),
    { dots: [[now, yOf(trace.lane(event))]], color: 'fault', strong: true, label: 'gives up', side: 'above' },
  ];
}

function overlapOf([first, second]: readonly Write[], now: TrueTime): readonly XyElement[] {
  if (first === undefined || second === undefined) return [];
  const end = Math.min(...[first, second].map(({ known, failed }) => known ?? failed ?? now));
  if (end <= second.at) return [];
  return [
    { span: [second.at, end], color: 'purple' },
    {
      arrow: [
        [second.at, 1.5],
        [end, 1.5],
      ],
      both: true,
      color: 'purple',
      label: 'the two writes overlap',
    },
  ];
}

/** What the clock said, and the timestamp, on the side of the lane that the arrows leave free. */
function stampElements(
  write: Write,
  lanes: readonly string[],
  hasInterval: boolean,
  isTooLow: boolean,
): readonly XyElement[] {
  const { at, earliest, latest, timestamp } = write;
  const server = lanes.indexOf(write.server);
  const y = server + (server < lanes.indexOf(write.client) ? -BESIDE : BESIDE);
  const says = `clock says: ${wholeMs(earliest)} to ${wholeMs(latest)} ms`;
  const reading = missesTrueTime(write)
    ? { color: 'fault', label: `${says}, but it is ${wholeMs(at)} ms` }
    : { color: 'now', label: says };
  return [
    {
      curve: [
        [at, y],
        [at, server],
      ],
      color: 'now',
    },
    hasInterval
      ? { ...reading, bar: [earliest, latest], y, side: 'left' }
      : { ...reading, dots: [[at, y]], side: 'right' },
    {
      dots: [[hasInterval ? timestamp : at, y]],
      color: isTooLow ? 'fault' : 'now',
      strong: true,
      label: `timestamp ${wholeMs(timestamp)}`,
      side: !hasInterval ? 'left' : lanes.length > 2 ? 'right' : 'above',
    },
  ];
}

function elementsOf(write: Write, lanes: readonly string[], now: TrueTime): readonly XyElement[] {
  const { label, sent, arrived, at, known, failed, answered } = write;
  const client = lanes.indexOf(write.client);
  const server = lanes.indexOf(write.server);
  const end = known ?? failed ?? now;
  const isAtOnce = known === at;
  const marks: XyElement[] = [
    {
      arrow: [
        [sent, client],
        [arrived, server],
      ],
      label: `write ${label}`,
      side: isAtOnce ? 'left' : 'right',
    },
    {
      bar: [at, end],
      y: server,
      color: end === failed || isAtOnce ? 'fault' : known ? 'green' : 'grey',
      dashed: end === now && !known,
      label:
        end === failed ? 'lost' : isAtOnce ? 'no wait' : `commit wait${known ? `: ${wholeMs(known - at)} ms` : ''}`,
      side: 'right',
    },
  ];
  if (known !== undefined && answered !== undefined)
    marks.push({
      arrow: [
        [known, server],
        [answered, client],
      ],
      color: 'green',
      label: 'done',
      side: isAtOnce ? 'right' : 'left',
    });
  return marks;
}
