/** The sentence of the moment. */
import { say } from '#say';
import { triggerOf } from '../../common/past-events.ts';
import type { AtStep, FocusSpec, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { count, inReach, joined, listOf, narration, separated, stateIn, withStatus } from '../../toolkit.ts';
import { usesTemporary } from '../algorithm/file-system.ts';
import { hasFailed, isLate, master, repeatsMaps } from '../algorithm/master.ts';
import {
  type Assignment,
  type Completion,
  type Execution,
  type Failure,
  fileOf,
  isMap,
  type Locations,
  lastStep,
  type messages,
  type Output,
  type Region,
  type steps,
} from '../algorithm/messages.ts';
import { FILE_SYSTEM, MASTER, MISSED_PINGS } from '../algorithm/options.ts';
import { byCount, map, pairsText, reduce } from '../algorithm/word-count.ts';
import { hasAllInput, worker } from '../algorithm/worker.ts';
import { ofMiscount, outputIn } from './outcome.ts';

const NO_MESSAGES = { chain: 0, effects: false };
const LAST_MESSAGE = { chain: 1, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    begin: ({ who, detail }) => ({
      text: say`The job counts the words of a text in ${count(detail.maps, 'part')}. ${who} has one map task for each part, and hands the tasks to free workers.`,
      title: 'The job begins',
      despite: [isLate],
    }),
    start: ofStart,
    map: ofMap,
    wait: ({ who, detail }) => ({
      text: say`${who} cannot compute ${detail.task} without the output of ${listOf(detail.lacks)}.`,
      title: 'A reduce waits',
      assumes: [hasAllInput],
      rule: hasAllInput,
      focus: { chain: 0, effects: detail.maps.length > 0 },
    }),
    shuffle: ofShuffle,
    reduce: ofReduce,
    publish: ofPublish,
    complete: (at) => ofBackupWin(at) ?? ofRepeatedMap(at) ?? ofLastMap(at),
    fail: ofFailure,
    ignore: ({ who, detail }) => ({
      text: say`${detail.worker} reports ${detail.task}, which has been completed before. ${who} ignores the report.`,
      title: 'A late report is ignored',
      focus: LAST_MESSAGE,
    }),
    rejoin: ({ who, detail }) => ({
      text: say`${who} hears from ${detail.worker} again, and no longer counts it as failed.`,
      title: `${detail.worker} is back`,
      focus: LAST_MESSAGE,
    }),
    reset: ofLostOutput,
    preempt: ({ who, detail }) => ({
      text: say`A map must run again, but no worker is free. ${who} takes ${detail.task}, which waits for that map, away from ${detail.worker}.`,
      title: 'A reduce makes room',
      focus: { chain: 0 },
    }),
    end: ({ who }) => ({
      text: say`Every reduce task has reported its output file, so ${who} ends the job.`,
      title: 'The job ends',
      focus: LAST_MESSAGE,
    }),
  },
  events: { crash: ofCrash },
});

function ofCrash({ who, world }: Occasion): Telling | undefined {
  const isDown = withStatus(world(), 'crashed', [who]).length > 0;
  if (!isDown || stateIn(master, world(), MASTER)?.job !== 'begun') return undefined;
  const maps = [...new Set(stateIn(worker, world(), who)?.disk.map(({ task }) => task))];
  const consequence = joined([
    who === MASTER && say`Only the master knew the state of the tasks, so the job is aborted.`,
    maps.length > 0 && say`Nobody can read the output of ${listOf(maps)} from the local disk of ${who} now.`,
  ]);
  return consequence ? { text: say`<fault>${who} crashes</fault>. ${consequence}`, consequence } : undefined;
}

function ofStart({ who, detail: { task, reason } }: AtStep<Assignment>): Telling | undefined {
  if (reason === 'first') return undefined;
  if (reason === 'again') {
    const text = say`${MASTER} has handed out ${task} again. ${who} starts it from the beginning.`;
    return { text, title: `Restart of ${task}`, focus: LAST_MESSAGE };
  }
  const plain = say`${who} is free, so it starts a backup: a second copy of the same task.`;
  const text = say`${MASTER} has waited long for ${task}. ${plain}`;
  return { text, assumes: [isLate], plain, title: `Backup of ${task}`, weight: 'key', focus: LAST_MESSAGE };
}

function ofMap({ who, detail: { task, pairs, reason }, scenario, world }: AtStep<Output & Assignment>): Telling {
  const head = { title: 'Map', focus: NO_MESSAGES };
  if (scenario.options.randomMap !== true) {
    const text = say`${who} finishes ${task}: it writes one pair for each word, such as ${pairsText(pairs.slice(0, 1))}, to its local disk. A hash of the word picks the reduce task.`;
    return { ...head, text, weight: reason === 'first' ? 'turn' : 'detail' };
  }
  const shares = (stateIn(worker, world(), who)?.disk ?? [])
    .filter((one) => one.task === task && one.pairs.length > 0)
    .map((one) => say`${pairsText(one.pairs, 2)} for ${one.reduce}`);
  const text = say`${who} finishes ${task}, which divides its words at random. This time it writes ${listOf(shares)}.`;
  return { ...head, text, weight: stateIn(master, world(), MASTER)?.job === 'done' ? 'detail' : 'key' };
}

function ofShuffle({ who, detail }: AtStep<Execution & Locations>): Telling {
  const holders = workersOf(detail.maps);
  const text = say`Shuffle: ${who} has fetched the pairs for ${detail.task} from the local disk${holders.length > 1 ? 's' : ''} of ${listOf(holders)}.`;
  const plain = say`${who} ends the shuffle of ${detail.task} with the output of ${count(detail.maps.length, 'map')}.`;
  return { text, plain, title: 'Shuffle', rule: hasAllInput, focus: regionsRead(detail) };
}

function ofReduce({ who, detail, world }: AtStep<Output & Locations>): Telling | undefined {
  const state = stateIn(worker, world(), who);
  const [top] = byCount(detail.pairs);
  if (state === undefined || top === undefined) return undefined;
  if (state.options.randomMap || detail.maps.length < state.splits.length) {
    const text = say`Reduce: ${who} adds up the pairs that it has fetched (${pairsText(detail.pairs)}).`;
    return { text, title: 'Reduce', focus: regionsRead(detail) };
  }
  const [commonest] = byCount(reduce(map(state.splits.flat())));
  return {
    text: say`A map writes a 1 for each word, and equal words go to the same reduce task. So ${who} has <now>every “${top[0]}”</now>, and counts ${top[1]}.`,
    title: 'Reduce',
    // The commonest word shows the idea best.
    weight: top[1] === commonest?.[1] ? 'turn' : 'detail',
    focus: {
      ...regionsRead(detail),
      context: [{ type: 'Region', from: workersOf(detail.maps) }, { type: 'Write' }],
      rows: ['fetched'],
    },
  };
}

function ofPublish(at: AtStep<Output & { readonly earlier: ProcessId | null }>): Telling {
  const { worker: writer, task, earlier, pairs } = at.detail;
  if (at.scenario.options.randomMap === true && outputIn(at.world()).wrong.length > 0)
    return { ...ofMiscount(at.world(), at.past), title: 'Wrong counts', weight: 'harm' };
  const file = say`output ${fileOf(task)}`;
  if (at.decided(usesTemporary)?.departs) {
    if (earlier !== null && pairs.length > 0) return ofSecondWrite(at.detail, earlier);
    const text = say`${writer} appends its result directly to ${file}, without a temporary file.`;
    return { text, title: 'Written in place', focus: LAST_MESSAGE };
  }
  if (earlier === null) {
    const text = say`${writer} renames its temporary file to ${file}. The whole result of ${task} appears in one atomic step.`;
    return { text, title: 'Atomic rename', focus: LAST_MESSAGE };
  }
  const text = say`${writer} renames another result of ${task} to ${file}. It replaces the earlier one, so the file holds just one result.`;
  return { text, title: 'A file is replaced', weight: 'key', focus: LAST_MESSAGE };
}

function ofSecondWrite({ worker: writer, task }: Execution, earlier: ProcessId): Telling {
  const writers = [...new Set([earlier, writer])];
  const cause = earlier === writer ? say`${writer} ran two copies of` : say`${listOf(writers.toSorted())} both ran`;
  const where = (one: Output) => one.task === task;
  const also = writers.map((from) => ({ type: 'Write', from, to: FILE_SYSTEM, where }));
  return {
    text: say`${cause} ${task}. With no temporary file, each appends directly to the output file, so <fault>the file repeats the counts</fault>.`,
    title: 'Written twice',
    weight: 'harm',
    focus: { ...NO_MESSAGES, also, fault: { type: 'Write', from: writer }, context: [{ type: 'Region', to: writers }] },
  };
}

function ofBackupWin({ who, detail, world }: AtStep<Completion>): Telling | undefined {
  const { task, reason, rivals } = detail;
  if (reason !== 'backup' || rivals.length === 0) return undefined;
  const isSlow = inReach(world(), who, rivals).some((id) => {
    const state = stateIn(worker, world(), id);
    return state?.isRunning && state.options.slowdown > 1;
  });
  const now = isSlow
    ? say`${listOf(rivals)} is slow with ${task}`
    : say`${who} has no report of ${task} from ${listOf(rivals)}`;
  const text = say`<now>${now}</now>${isSlow ? say`: a straggler` : ''}. <settled>The backup on ${detail.worker} reports the same task first</settled>, so ${who} stops waiting.`;
  return { text, title: 'The backup wins', weight: 'key', focus: LAST_MESSAGE };
}

function ofRepeatedMap({ who, detail, past }: AtStep<Completion>): Telling | undefined {
  const { task, reason, number } = detail;
  const lost =
    reason === 'again' && lastStep('reset', past, (one) => one.detail.task === task && one.detail.number < number);
  if (!lost) return undefined;
  const loss = triggerOf(past, lost.id)?.kind === 'receive' ? 'lost its data' : 'missed its pings';
  const why =
    detail.worker === lost.detail.worker ? say`${who} gave up that output` : say`The output was only on its local disk`;
  const text = say`<fault>${lost.detail.worker} had finished ${task}</fault>, but then ${loss}. ${why}, so <settled>${detail.worker} has done ${task} again</settled>.`;
  return { text, title: 'A map is done again', weight: 'key', focus: LAST_MESSAGE };
}

function ofLastMap({ who, detail }: AtStep<Completion>): Telling | undefined {
  if (!isMap(detail.task) || detail.left > 0) return undefined;
  const text = say`${who} counts every map as done. It tells the reduce tasks which workers have reported the output.`;
  return { text, title: 'All maps are done', despite: [isLate], focus: { chain: 0 } };
}

function ofLostOutput({ who, event, detail, past }: AtStep<Execution>): Telling | undefined {
  if (triggerOf(past, event.id)?.kind !== 'receive') return undefined;
  const text = say`${detail.worker} no longer has the output of ${detail.task} on its disk, so ${who} marks that task as not done.`;
  return { text, title: 'Map output is gone', weight: 'key', focus: LAST_MESSAGE };
}

function ofFailure({ who, detail: { worker: silent, maps, running }, decided }: AtStep<Failure>): Telling {
  const keepsMaps = decided(repeatsMaps)?.departs;
  const lost = [
    ...(keepsMaps || maps.length === 0 ? [] : [say`output of ${listOf(maps.toSorted())}`]),
    ...(running === null ? [] : [say`work on ${running}`]),
  ];
  const consequence = joined([
    lost.length > 0 && say`${who} gives up that worker’s ${separated(lost, ', and its ')}.`,
    keepsMaps && maps.length > 0 && say`But it still counts ${listOf(maps)} as done there.`,
  ]);
  return {
    text: joined([
      say`<fault>${silent} has missed ${MISSED_PINGS} pings</fault>, so ${who} marks it as failed.`,
      consequence,
    ]),
    assumes: [hasFailed],
    plain: joined([say`${who} marks ${silent} as failed.`, consequence]),
    title: `${silent} counts as failed`,
    weight: maps.length > 0 || running !== null ? 'key' : 'turn',
    // A last decision of no is about another worker.
    rule: decided(hasFailed)?.result ? hasFailed : undefined,
    focus: { ...NO_MESSAGES, also: [{ type: 'Ping', from: who, to: silent }] },
  };
}

function workersOf(executions: readonly Execution[]): readonly ProcessId[] {
  return [...new Set(executions.map((one) => one.worker))].sort();
}

function regionsRead({ worker: to, task, maps }: Execution & Locations): FocusSpec {
  const where = (one: Region) => one.reduce === task;
  return { ...NO_MESSAGES, also: [{ type: 'Region', from: workersOf(maps), to, where }] };
}
