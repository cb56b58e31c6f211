/** How the job ends: with the right counts, with wrong ones, or not at all. */
import { alreadySays, say, type Words } from '#say';
import type { OutcomeTelling, ProcessId, Risk, RunSoFar, Telling, Trace, World } from '../../toolkit.ts';
import { count, eventsOfKind, joined, listOf, present, roundedLength, stateIn, withStatus } from '../../toolkit.ts';
import { fileSystem, outputOf } from '../algorithm/file-system.ts';
import { dueTasks, master } from '../algorithm/master.ts';
import { type Execution, isMap, isSame, lastReceived, lastSent, type Region, stepsIn } from '../algorithm/messages.ts';
import { FILE_SYSTEM, MASTER } from '../algorithm/options.ts';
import { byCount, type Miscount, type Pairs, pairsText, reduce } from '../algorithm/word-count.ts';
import { lackedMaps, worker } from '../algorithm/worker.ts';

const MAX_COUNTS_TOLD = 6;
const DAMAGE = 'wrong-counts';
const RAN_AGAIN = say`A random map ran again and divided its words differently.`;

export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const { pairs, missing, wrong } = outputIn(world);
  const [end] = stepsIn('end', trace);
  if (wrong.length > 0) {
    const told = ofMiscount(world, trace);
    const risk = alreadySays(told.text, RAN_AGAIN) ? { text: RAN_AGAIN, damage: DAMAGE } : undefined;
    return { ...told, result: 'allowed', risk };
  }
  if (end === undefined) return ofKeptMap(world, trace) ?? { result: 'open', text: 'The job is not done yet.' };
  if (missing > 0) {
    const text = say`The job ended, but the file system has lost ${count(missing, 'output file')}. MapReduce relies on it to keep them.`;
    return { result: 'allowed', text };
  }
  const late = runningReduce(world);
  if (late !== undefined && !lastSent('Rename', trace)) {
    const text = say`The job has ended, but ${late.worker} still runs a copy of ${late.task}, without a temporary file.`;
    return { result: 'open', text };
  }
  const why = scenario.options.randomMap === true && tellSameVersion(world, trace);
  const text = joined([say`The job took ${roundedLength(end.at)}, and ${tellCounts(pairs)}.`, why]);
  const isRisky = scenario.options.randomMap === true && scenario.options.reduces !== 1;
  return { result: 'fine', text, risk: isRisky ? randomMapRisk(Boolean(why)) : undefined };
}

/** `isExplained`: the outcome already says which version the reduce tasks read. */
function randomMapRisk(isExplained: boolean): Risk {
  const text = isExplained
    ? 'Two versions of a random map can miscount words.'
    : 'A random map can miscount words if it runs again after only some reduce tasks have fetched its output.';
  return { text, damage: DAMAGE };
}

export function isAborted({ processes }: World): boolean {
  return processes.some(
    ({ id, status, snapshot }) => id === MASTER && (status === 'crashed' || snapshot.value === 'aborted'),
  );
}

export function outputIn(world: World) {
  return outputOf(present(stateIn(fileSystem, world, FILE_SYSTEM), 'file system'));
}

function publishedReduces(world: World, trace: Trace) {
  const { published } = outputIn(world);
  return stepsIn('reduce', trace).filter(({ detail }) => published.some((one) => isSame(one, detail)));
}

/** The executions of maps that went into the output files. */
function mapsRead(world: World, trace: Trace): readonly (Execution & { readonly reader: ProcessId })[] {
  return publishedReduces(world, trace).flatMap(({ process, detail }) =>
    detail.maps.map((map) => ({ ...map, reader: process })),
  );
}

function isOtherVersion(one: Execution, reads: readonly Execution[]): boolean {
  return reads.some((other) => other.task === one.task && !isSame(one, other));
}

/** Why a random map that ran again did no damage. */
function tellSameVersion(world: World, trace: Trace): Words | undefined {
  const reads = mapsRead(world, trace);
  const unused = stepsIn('map', trace).find(({ detail }) => isOtherVersion(detail, reads))?.detail;
  if (unused === undefined || reads.some((one) => isOtherVersion(one, reads))) return undefined;
  const erased = stepsIn('shuffle', trace).find(({ id, process, detail }) => {
    if (!detail.maps.some((one) => isSame(one, unused))) return false;
    const until = stepsIn('finish', trace, { process }).find((one) => one.id > id)?.id ?? Infinity;
    return eventsOfKind(trace, 'crash').some(
      (crash) => crash > id && crash < until && trace.lanes[trace.lane(crash)] === process,
    );
  });
  return joined([
    say`The random ${unused.task} ran again, but all output comes from one version.`,
    erased && say`${erased.process} had fetched another, but lost those pairs when it went down.`,
  ]);
}

function runningReduce(world: World): Execution | undefined {
  for (const { id, status } of world.processes) {
    const { current, isRunning } = stateIn(worker, world, id) ?? {};
    if (status === 'up' && isRunning && current && !isMap(current.task)) return current;
  }
  return undefined;
}

function tellCounts(lines: Pairs): Words {
  const spread = lines.find(([word]) => lines.filter(([other]) => other === word).length > 1);
  if (spread !== undefined)
    return say`no word is lost. But the random map has spread the count of “${spread[0]}” over several files`;
  const sorted = reduce(lines);
  const more = sorted.length - MAX_COUNTS_TOLD;
  const told = more > 0 ? byCount(sorted).slice(0, MAX_COUNTS_TOLD) : sorted;
  return say`every word is counted correctly: ${pairsText(told, told.length)}${more > 0 ? say` and ${more} more` : ''}`;
}

export function ofMiscount(world: World, trace: Trace): Telling {
  const { wrong, hasRepeats } = outputIn(world);
  const fault = listOf(wrong.slice(0, 2).map(miscountText));
  const maps = stepsIn('begin', trace)[0]?.detail.maps ?? 0;
  const early = publishedReduces(world, trace).find(({ detail }) => detail.maps.length < maps);
  if (early) {
    const cause = say`${early.process} ran ${early.detail.task} with the output of ${early.detail.maps.length} of ${count(maps, 'map')}`;
    return { text: say`${cause}. In the output, <fault>${fault}</fault>.` };
  }
  if (hasRepeats) return { text: say`A reduce task wrote to its file more than once, so <fault>${fault}</fault>.` };
  const reads = mapsRead(world, trace);
  const mixed = reads.filter((one) => isOtherVersion(one, reads)).slice(0, 4);
  const also = mixed.map((one) => ({
    type: 'Region',
    from: one.worker,
    to: one.reader,
    where: (region: Region) => isSame(region, one),
  }));
  const text = say`${RAN_AGAIN} The reduce tasks read different versions, so <fault>${fault}</fault>.`;
  return { text, focus: { chain: 0, effects: false, context: [{ type: 'Write' }], also } };
}

function miscountText({ word, expected, actual }: Miscount): Words {
  const times = (number: number) => ['once', 'twice'][number - 1] ?? say`${number} times`;
  if (actual === 0) return say`“${word}” is lost`;
  return say`“${word}” is counted ${times(actual)}${expected === 1 ? '' : say` instead of ${times(expected)}`}`;
}

/** The master counts a map as done although it has heard that the output is out of reach, and a reduce needs it. */
function ofKeptMap(world: World, trace: Trace): OutcomeTelling | undefined {
  const state = stateIn(master, world, MASTER);
  if (state === undefined || isAborted(world)) return undefined;
  const down = withStatus(
    world,
    'crashed',
    state.workers.map(({ id }) => id),
  );
  const running = state.workers.flatMap(({ id }) => (down.includes(id) ? [] : (stateIn(worker, world, id) ?? [])));
  const fetched = running.flatMap((one) => one.fetched);
  const isNeeded = (map: Execution) =>
    dueTasks(state).some(
      (task) => !isMap(task) && !fetched.some((one) => one.task === map.task && one.reduce === task),
    );
  const isGone = (map: Execution) =>
    lastReceived('Pong', trace, ({ payload }) => payload.lost.some((one) => isSame(one, map))) !== undefined;
  const isStranded = (map: Execution) =>
    state.workers.some(({ id, status }) => id === map.worker && status === 'failed') &&
    (down.includes(map.worker) || running.flatMap(lackedMaps).includes(map.task));
  const kept = state.completed.find((one) => isMap(one.task) && isNeeded(one) && (isStranded(one) || isGone(one)));
  if (kept === undefined) return undefined;
  const isOnDisk = stateIn(worker, world, kept.worker)?.disk.some(({ task }) => task === kept.task);
  const fault = say`The output of ${kept.task} is ${isOnDisk ? say`on the disk of the failed` : say`gone from the disk of`} ${kept.worker}`;
  const text = say`<fault>${fault}</fault>. This master never repeats a finished map, so the job cannot go on.`;
  return { result: 'allowed', text, isKey: true };
}
