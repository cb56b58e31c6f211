/** Each execution of a task as a bar in the lane of its worker. */
import type { ProcessId, RunSoFar, Scene, Trace, TrueTime, World, XyElement } from '../../toolkit.ts';
import { count, eventsOfKind, fewest, listOf, stateIn, tiles, timeAxis } from '../../toolkit.ts';
import { hasFailed, master } from '../algorithm/master.ts';
import { type Assignment, isMap, isSame, lastStep, stepsIn } from '../algorithm/messages.ts';
import { FILE_SYSTEM, isWorker, MASTER } from '../algorithm/options.ts';
import { lackedMaps, worker } from '../algorithm/worker.ts';

/** Only so many executions are drawn. */
const RECENT = { latest: 40 };
/** A changed rule may wait for more pings than are worth drawing. */
const MAX_PINGS = 20;

interface Bar extends Assignment {
  readonly assignedAt: TrueTime;
  readonly from: TrueTime;
  /** A reduce first fetches its input. */
  readonly computesFrom: TrueTime | undefined;
  readonly to: TrueTime;
  readonly status: 'running' | 'finished' | 'stopped';
  readonly isLost: boolean;
  readonly acceptedAt: TrueTime | undefined;
}

export function taskBars(world: World, { scenario, trace }: RunSoFar): Scene {
  const lanes = [MASTER, ...scenario.processes.filter(isWorker)];
  const bars = barsIn(trace, world.at);
  const marks = bars.flatMap((bar) => [
    ...barElements(bar, lanes.indexOf(bar.worker), world),
    ...repeatArrow(bar, lanes.indexOf(bar.worker)),
  ]);
  return {
    cards: tiles([...lanes, FILE_SYSTEM], (id) => {
      const slowdown = stateIn(worker, world, id)?.options.slowdown ?? 1;
      return slowdown > 1 ? `${slowdown}× slower` : '';
    }),
    plots: [
      {
        x: timeAxis(bars.length < RECENT.latest ? 0 : (bars[0]?.from ?? 0)),
        lanes,
        marks: [...marks, ...missedPings(world, trace, lanes), ...masterElements(trace)],
      },
    ],
  };
}

function barsIn(trace: Trace, now: TrueTime): readonly Bar[] {
  const starts = stepsIn('start', trace, RECENT);
  const inView = { since: starts[0]?.at ?? 0 };
  const finishes = stepsIn('finish', trace, inView);
  const shuffles = stepsIn('shuffle', trace, inView);
  const resets = stepsIn('reset', trace, inView);
  const completions = stepsIn('complete', trace, inView);
  const ends = [...eventsOfKind(trace, 'crash'), ...[...starts, ...finishes].map(({ id }) => id)].sort((a, b) => a - b);
  return starts.map(({ id, at, process, detail }) => {
    const end = ends.find((one) => one > id && trace.lane(one) === trace.lane(id));
    const isFinished = finishes.some((one) => one.id === end);
    const shuffle = shuffles.find((one) => one.process === process && one.id > id && one.id < (end ?? Infinity));
    return {
      ...detail,
      assignedAt: trace.at(trace.cause(trace.cause(id))),
      from: at,
      computesFrom: isMap(detail.task) ? at : shuffle?.at,
      to: end === undefined ? now : trace.at(end),
      status: end === undefined ? 'running' : isFinished ? 'finished' : 'stopped',
      isLost: resets.some((one) => isSame(detail, one.detail)),
      acceptedAt: isFinished ? completions.find((one) => one.id > id && isSame(detail, one.detail))?.at : undefined,
    };
  });
}

function barElements(bar: Bar, y: number, world: World): readonly XyElement[] {
  const { task, reason, from, computesFrom, to, status, isLost, acceptedAt } = bar;
  const isAccepted = acceptedAt !== undefined;
  const marks: XyElement[] = [];
  const process = world.processes.find(({ id }) => id === bar.worker);
  const state = stateIn(worker, world, bar.worker);
  const lacks = status === 'running' && state ? lackedMaps(state) : [];
  if (!isMap(task))
    marks.push({
      bar: [from, computesFrom ?? to],
      y,
      dashed: true,
      side: lacks.length > 0 ? 'below' : undefined,
      label: `${task} waits for ${lacks.length === 1 ? `the output of ${lacks[0]}` : 'map output'}`,
    });
  if (computesFrom === undefined) return marks;
  const isFailed = stateIn(master, world, MASTER)?.workers.some(
    (one) => one.id === bar.worker && one.status === 'failed',
  );
  const isWasted = isLost || (isMap(task) && isAccepted && isFailed) || status === 'stopped';
  const isRescue = !isWasted && isAccepted && reason !== 'first';
  marks.push({
    bar: [computesFrom, to],
    y,
    color: isWasted ? 'fault' : isRescue ? 'green' : isMap(task) ? 'blue' : 'purple',
    strong: isRescue,
    label: task,
    side: 'above',
  });
  const waste = `done, but ${process?.status === 'crashed' ? 'output lost' : isLost ? 'given up' : 'worker silent'}`;
  const label = status === 'stopped' ? 'unfinished' : waste;
  if (isWasted) marks.push({ point: [(computesFrom + to) / 2, y + 0.22], color: 'fault', label, side: 'below' });
  if (isAccepted && reason === 'backup')
    marks.push({ ...greenArrow([to, y - 0.18], [acceptedAt, 0.05]), label: 'done', side: 'right' });
  const due = process?.timers.find(({ name }) => name === 'compute')?.dueAt ?? 0;
  if (status === 'running' && due > to)
    marks.push({ bar: [to, due], y, dashed: true, color: isMap(task) ? 'blue' : 'purple', label: 'still to do' });
  return marks;
}

/** The master's order to run a task once more. */
function repeatArrow({ task, reason, assignedAt, from }: Bar, y: number): readonly XyElement[] {
  const label = reason === 'backup' ? `start a backup of ${task}` : `run ${task} again`;
  if (reason === 'first') return [];
  const order = greenArrow([assignedAt, 0], [from, y - 0.18]);
  return [order, { point: [assignedAt, y - 0.5], color: 'green', label, side: 'left' }];
}

function greenArrow(from: readonly [TrueTime, number], to: readonly [TrueTime, number]) {
  return { arrow: [from, to], color: 'green' } as const;
}

/** The pings that led to the latest failure. */
function missedPings(world: World, trace: Trace, lanes: readonly ProcessId[]): readonly XyElement[] {
  const state = stateIn(master, world, MASTER);
  const limit = fewest(MAX_PINGS, (missed) => state !== undefined && hasFailed(state, { missed }));
  return stepsIn('fail', trace, { latest: 1 }).flatMap(({ id: failure, detail }): XyElement[] => {
    const y = lanes.indexOf(detail.worker);
    const dots: [TrueTime, number][] = [];
    for (let id = failure; id >= 0 && dots.length < limit; id--)
      if (trace.kind(id) === 'send' && trace.word(id) === 'Ping' && trace.lanes[trace.to(id)] === detail.worker)
        dots.push([trace.at(id), y]);
    return [
      { dots, crosses: true, color: 'fault' },
      {
        point: [dots[1]?.[0] ?? 0, y - 0.2],
        color: 'fault',
        label: `${count(dots.length, 'ping')} missed`,
        side: 'above',
      },
    ];
  });
}

function masterElements(trace: Trace): readonly XyElement[] {
  const dot = (at: TrueTime, color: string, label: string): XyElement => ({ dots: [[at, 0]], color, label });
  const few = { latest: 4 };
  return [
    ...stepsIn('fail', trace, few).map(({ at, detail: { worker, maps } }) => {
      const keepsMaps = maps.length > 0 && !lastStep('reset', trace, (one) => one.at === at);
      return dot(at, 'fault', `marks ${worker} as failed${keepsMaps ? `, but does not repeat ${listOf(maps)}` : ''}`);
    }),
    ...stepsIn('complete', trace, RECENT)
      .filter(({ detail }) => detail.reason === 'backup')
      .map(({ at }) => dot(at, 'green', 'accepts the backup')),
    ...stepsIn('ignore', trace, few).map(({ at, detail }) => dot(at, 'neutral', `ignores ${detail.task}`)),
    ...stepsIn('end', trace, few).map(({ at }) => dot(at, 'green', 'job done')),
  ];
}
