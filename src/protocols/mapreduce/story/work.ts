/** What the job is for, how it ended, and what each process waits for. */
import { present } from '../../../core/base/assert.ts';
import { count, joined, listOf, roundedLength } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  inReach,
  type Job,
  type Measure,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Telling,
  type Trace,
  type Wait,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { damageCount } from '../../common/request-words.ts';
import { countMeasure } from '../../common/upkeep.ts';
import { fileSystem, outputOf } from '../algorithm/file-system.ts';
import { dueTasks, master, runnersOf } from '../algorithm/master.ts';
import { type Execution, isMap, isSame, type Region, stepsIn } from '../algorithm/messages.ts';
import { FILE_SYSTEM, MASTER } from '../algorithm/options.ts';
import { byCount, type Pairs, pairsText, reduce } from '../algorithm/word-count.ts';
import { lackedMaps, worker } from '../algorithm/worker.ts';

const MAX_COUNTS_TOLD = 6;
const JOB_TIME = 'The time for the job';

export function work(world: World, { trace }: RunSoFar): readonly Work[] {
  const [end] = stepsIn('end', trace);
  const state: Pick<Job, 'status' | 'until' | 'reason'> = end
    ? { status: 'done', until: end.at }
    : isAborted(world)
      ? { status: 'abandoned', reason: `${MASTER} crashed, and a job does not survive its master.` }
      : { status: 'waiting' };
  return [
    {
      id: 'job',
      jobs: [{ process: MASTER, from: 0, ...state }],
      tell: ({ done }) => (done > 0 ? 'The job is done.' : 'The job is not done.'),
      wait: JOB_TIME,
    },
  ];
}

export function isAborted({ processes }: World): boolean {
  return processes.some(
    ({ id, status, snapshot }) => id === MASTER && (status === 'crashed' || snapshot.value === 'aborted'),
  );
}

export function outputIn(world: World) {
  return outputOf(present(stateIn(fileSystem, world, FILE_SYSTEM), 'file system'));
}

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { pairs, missing, wrong } = outputIn(world);
  const [end] = stepsIn('end', run.trace);
  if (wrong.length > 0) return { ...ofMiscount(world, run.trace), result: 'harm' };
  if (end === undefined) return ofKeptMap(world) ?? { result: 'open', text: 'The job is not done yet.' };
  if (missing > 0)
    return {
      result: 'harm',
      text: `The job ended, but the file system has lost ${count(missing, 'output file')}. MapReduce relies on it to keep them.`,
    };
  const late = run.scenario.flaws.includes('write-in-place') ? runningReduce(world) : undefined;
  if (late !== undefined)
    return {
      result: 'open',
      text: `The job has ended, but ${late.worker} still runs a copy of ${late.task}, without a temporary file.`,
    };
  const why = run.scenario.options.randomMap === true ? tellSameVersion(world, run.trace) : undefined;
  return { result: 'fine', text: joined([`The job took ${roundedLength(end.at)}, and ${tellCounts(pairs)}.`, why]) };
}

/** The executions of maps that went into the output files. */
function mapsRead(world: World, trace: Trace): readonly (Execution & { readonly reader: ProcessId })[] {
  const { published } = outputIn(world);
  return stepsIn('reduce', trace)
    .filter(({ detail }) => published.some((one) => isSame(one, detail)))
    .flatMap(({ process, detail }) => detail.maps.map((map) => ({ ...map, reader: process })));
}

function isOtherVersion(one: Execution, reads: readonly Execution[]): boolean {
  return reads.some((other) => other.task === one.task && !isSame(one, other));
}

/** Why a random map that ran again did no damage. */
function tellSameVersion(world: World, trace: Trace): string | undefined {
  const reads = mapsRead(world, trace);
  const unused = stepsIn('map', trace).find(({ detail }) => isOtherVersion(detail, reads))?.detail;
  if (unused === undefined || reads.some((one) => isOtherVersion(one, reads))) return undefined;
  const erased = stepsIn('shuffle', trace).find(({ id, process, detail }) => {
    if (!detail.maps.some((one) => isSame(one, unused))) return false;
    const until = stepsIn('finish', trace).find((one) => one.id > id && one.process === process)?.id ?? Infinity;
    return eventsOfKind(trace, 'crash').some(
      (crash) => crash > id && crash < until && trace.lanes[trace.lane(crash)] === process,
    );
  });
  return joined([
    `The random ${unused.task} ran again, but all output comes from one version.`,
    erased && `${erased.process} had fetched another, but lost those pairs when it went down.`,
  ]);
}

function runningReduce(world: World): Execution | undefined {
  for (const { id, status } of world.processes) {
    const { current, isRunning } = stateIn(worker, world, id) ?? {};
    if (status === 'up' && isRunning && current && !isMap(current.task)) return current;
  }
  return undefined;
}

function tellCounts(lines: Pairs): string {
  const spread = lines.find(([word]) => lines.filter(([other]) => other === word).length > 1);
  if (spread !== undefined)
    return `no word is lost. But the random map has spread the count of “${spread[0]}” over several files`;
  const sorted = reduce(lines);
  const more = sorted.length - MAX_COUNTS_TOLD;
  const told = more > 0 ? byCount(sorted).slice(0, MAX_COUNTS_TOLD) : sorted;
  return `every word is counted correctly: ${pairsText(told, told.length)}${more > 0 ? ` and ${more} more` : ''}`;
}

export function ofMiscount(world: World, trace: Trace): Telling {
  const { wrong, hasRepeats } = outputIn(world);
  const fault = listOf(
    wrong
      .slice(0, 2)
      .map(
        ({ word, expected, actual }) =>
          `“${word}” ${actual === 0 ? 'is lost' : `is counted ${times(actual)}${expected === 1 ? '' : ` instead of ${times(expected)}`}`}`,
      ),
  );
  if (hasRepeats) return { text: `A reduce task wrote to its file more than once, so ${fault}.`, phrases: { fault } };
  const reads = mapsRead(world, trace);
  const mixed = reads.filter((one) => isOtherVersion(one, reads));
  return {
    text: `A random map ran again and divided its words differently. The reduce tasks read different versions, so ${fault}.`,
    phrases: { fault },
    focus: {
      chain: 0,
      effects: false,
      context: [{ type: 'Write' }],
      also: mixed.slice(0, 4).map((one) => ({
        type: 'Region',
        from: one.worker,
        to: one.reader,
        where: (region: Region) => isSame(region, one),
      })),
    },
  };
}

function times(number: number): string {
  return ['once', 'twice'][number - 1] ?? `${number} times`;
}

/** A map that the master keeps although its worker is down or wiped, and that an unfinished reduce has not fetched. */
function lostMap(world: World): Execution | undefined {
  const state = stateIn(master, world, MASTER);
  if (!state?.flaws.includes('keep-lost-maps')) return undefined;
  const ids = state.workers.map(({ id }) => id);
  const down = withStatus(world, 'crashed', ids);
  const failed = state.workers.filter(({ id, status }) => status === 'failed' && down.includes(id));
  const fetched = ids.flatMap((id) => (down.includes(id) ? [] : (stateIn(worker, world, id)?.fetched ?? [])));
  const reduces = dueTasks(state).filter((task) => !isMap(task));
  return state.completed.find(
    (map) =>
      isMap(map.task) &&
      (failed.some(({ id }) => id === map.worker) || !isOnDisk(map, world)) &&
      reduces.some((task) => !fetched.some((one) => one.task === map.task && one.reduce === task)),
  );
}

function isOnDisk(map: Execution, world: World): boolean {
  return stateIn(worker, world, map.worker)?.disk.some(({ task }) => task === map.task) ?? false;
}

/** A reducer waits for a map that the master still locates on a failed worker. */
function ofKeptMap(world: World): OutcomeTelling | undefined {
  const { completed = [], workers = [] } = stateIn(master, world, MASTER) ?? {};
  const lacked = workers.flatMap(({ id, status }) => {
    const state = stateIn(worker, world, id);
    return status === 'busy' && state ? lackedMaps(state) : [];
  });
  const kept =
    lostMap(world) ??
    completed.find(
      (one) => lacked.includes(one.task) && workers.some(({ id, status }) => id === one.worker && status === 'failed'),
    );
  if (kept === undefined || isAborted(world)) return undefined;
  const fault = `The output of ${kept.task} is ${isOnDisk(kept, world) ? 'on the disk of the failed' : 'gone from the disk of'} ${kept.worker}`;
  return {
    result: 'harm',
    text: `${fault}. This master never repeats a finished map, so the job cannot go on.`,
    phrases: { fault },
    isKey: true,
  };
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const time = stepsIn('end', trace)
    .slice(0, 1)
    .map(
      ({ at }): Measure => ({
        name: JOB_TIME,
        text: roundedLength(at),
        cost: { value: at, tolerance: at / 10, kind: 'slower' },
      }),
    );
  return [
    ...time,
    damageCount('miscounted words', outputIn(world).wrong.length),
    countMeasure('The number of task executions', stepsIn('start', trace).length),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const state = stateIn(master, world, who);
  if (state === undefined) return waitOfWorker(who, world);
  if (state.job === 'done' || isAborted(world)) return undefined;
  const due = dueTasks(state);
  const runners = due.flatMap((task) => runnersOf(state, task).map(({ id }) => id));
  const lost = lostMap(world);
  if (runners.length === 0 && lost !== undefined)
    return {
      text: `${who} lacks both the output of ${lost.task} and a free worker.`,
      needs: state.workers.map(({ id }) => id),
    };
  if (runners.length === 0)
    return { text: `${who} has no free worker for ${listOf(due)}.`, needs: state.workers.map(({ id }) => id) };
  for (const via of inReach(world, who, runners)) {
    const wait = waitOfWorker(via, world);
    if (wait !== undefined) return { ...wait, via };
  }
  const busy = inReach(world, who, runners).filter((id) => stateIn(worker, world, id)?.isRunning);
  const running = due.filter((task) => runnersOf(state, task).length > 0);
  return {
    text: joined([
      `${who} waits for ${listOf(running)}.`,
      busy.length > 0 && `${listOf(busy)} ${busy.length > 1 ? 'are' : 'is'} still computing.`,
    ]),
    needs: runners,
  };
}

function waitOfWorker(who: ProcessId, world: World): Wait | undefined {
  const state = stateIn(worker, world, who);
  if (!state?.isRunning) return undefined;
  if (state.sums !== null)
    return {
      text: `${who} waits for the file system to store the result of ${state.current?.task}.`,
      needs: [FILE_SYSTEM],
    };
  const lacks = lackedMaps(state);
  const needs = lacks.map((task) => state.maps.find((one) => one.task === task)?.worker ?? MASTER);
  return lacks.length === 0
    ? undefined
    : { text: `${who} needs the output of ${listOf(lacks)} for ${state.current?.task}.`, needs };
}
