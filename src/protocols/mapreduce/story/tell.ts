/** The sentence of the moment. */
import { present } from '../../../core/base/assert.ts';
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  inReach,
  type ProcessId,
  type Scenario,
  type StepsOf,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { triggerOf } from '../../common/past-events.ts';
import { master } from '../algorithm/master.ts';
import {
  type Assignment,
  type Completion,
  type Execution,
  type Failure,
  fileOf,
  isMap,
  isSame,
  messageOf,
  type Output,
  payloadAt,
  type Region,
  stepOf,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { FILE_SYSTEM, MASTER, MISSED_PINGS } from '../algorithm/options.ts';
import { byCount, MOST, map, pairsText, reduce } from '../algorithm/word-count.ts';
import { type Worker, worker } from '../algorithm/worker.ts';
import { ofMiscount, outputIn } from './work.ts';

type JobStep = StepsOf<typeof steps>;
type Detail<Name> = Extract<JobStep, { name: Name }>['detail'];

const NO_MESSAGES = { chain: 0, effects: false };
const LAST_MESSAGE = { chain: 1, effects: false };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  if (event.kind === 'crash') return ofCrash(event.process ?? '', world());
  if (event.kind === 'send') return ofRepeat(event.id, trace);
  const step = stepOf(event);
  const isRandom = scenario.options.randomMap === true;
  switch (step?.name) {
    case 'start':
      return ofStart(step.detail);
    case 'map':
      return isRandom ? ofRandomMap(step.detail, world()) : ofMap(step.detail);
    case 'wait':
      return ofWait(step.detail);
    case 'shuffle':
      return {
        text: `Shuffle: ${step.process} has fetched the pairs for ${step.detail.task} from ${disksRead(step.detail)}.`,
        title: 'Shuffle',
        focus: regionsRead(step.detail),
      };
    case 'reduce':
      return ofReduce(step.detail, present(stateIn(worker, world(), step.process), 'worker'));
    case 'complete':
      return ofCompletion(step.detail, world, trace);
    case 'publish':
      if (isRandom && outputIn(world()).wrong.length > 0)
        return { ...ofMiscount(world(), trace), title: 'Wrong counts', weight: 'harm' };
      return ofPublish(step.detail, scenario.flaws.includes('write-in-place'));
    default:
      return step && ofMaster(step, scenario, trace);
  }
}

function ofMaster({ id, name, detail }: JobStep, { flaws }: Scenario, trace: Trace): Telling | undefined {
  switch (name) {
    case 'begin':
      if (trace.at(id) > 0)
        return {
          text: `${MASTER} has no record of the job, so it begins with the first map.`,
          title: 'The job begins anew',
        };
      return {
        text: `The job counts the words of a text in ${count(detail.maps, 'part')}. ${MASTER} has one map task for each part, and hands the tasks to free workers.`,
        title: 'The job begins',
      };

    case 'fail':
      return ofFailure(detail, flaws.includes('keep-lost-maps'));
    case 'ignore':
      return {
        text: `${detail.worker} reports ${detail.task}, which has been completed before. ${MASTER} ignores the report.`,
        title: 'A late report is ignored',
        focus: LAST_MESSAGE,
      };
    case 'rejoin':
      return {
        text: `${MASTER} hears from ${detail.worker} again, and no longer counts it as failed.`,
        title: `${detail.worker} is back`,
        focus: LAST_MESSAGE,
      };
    case 'reset':
      return triggerOf(trace, id)?.kind === 'receive'
        ? {
            text: `${detail.worker} no longer has the output of ${detail.task} on its disk, so ${MASTER} marks that task as not done.`,
            title: 'Map output is gone',
            weight: 'key',
            focus: LAST_MESSAGE,
          }
        : undefined;
    case 'preempt':
      return {
        text: `A map must run again, but no worker is free. ${MASTER} takes ${detail.task}, which waits for that map, away from ${detail.worker}.`,
        title: 'A reduce makes room',
        focus: { chain: 0 },
      };
    case 'end':
      return {
        text: `Every reduce task has reported its output file, so ${MASTER} ends the job.`,
        title: 'The job ends',
        focus: LAST_MESSAGE,
      };
    default:
      return undefined;
  }
}

function ofCrash(who: ProcessId, world: World): Telling | undefined {
  if (withStatus(world, 'crashed', [who]).length === 0 || stateIn(master, world, MASTER)?.job !== 'begun')
    return undefined;
  const { disk = [], current, isRunning } = stateIn(worker, world, who) ?? {};
  const maps = [...new Set(disk.map(({ task }) => task))];
  const fault = `${who} crashes`;
  const consequence = joined([
    who === MASTER && 'Only the master knew the state of the tasks, so the job is aborted.',
    who === FILE_SYSTEM && 'No reduce task can store its result while the file system is down.',
    maps.length > 0 && `Nobody can read the output of ${listOf(maps)} from the local disk of ${who} now.`,
  ]);
  return {
    text: joined([`${fault}${isRunning ? ` during ${current?.task}` : ''}.`, consequence]),
    consequence: consequence || undefined,
    phrases: { fault },
  };
}

/** A message that is sent again, because the first had no effect. */
function ofRepeat(send: number, trace: Trace): Telling | undefined {
  const type = trace.word(send);
  if (type === 'Assign') return ofRepeatedAssignment(send, trace);
  const trigger = type === 'Write' || type === 'Done' ? triggerOf(trace, send) : undefined;
  const repeated = payloadAt('Write', trace, send) ?? payloadAt('Done', trace, send);
  if (trigger?.kind !== 'receive' || trigger.from !== MASTER || repeated === undefined) return undefined;
  const { worker: who, task } = repeated;
  return type === 'Write'
    ? {
        text: `${who} has no answer from the file system, so it sends the result of ${task} again.`,
        title: 'A write is repeated',
        focus: { chain: 0 },
      }
    : {
        text: `${who} is asked for ${task}, which it has finished, so it repeats its report.`,
        title: 'A report is repeated',
        focus: { chain: 1 },
      };
}

function ofRepeatedAssignment(send: number, trace: Trace): Telling | undefined {
  const assignment = payloadAt('Assign', trace, send)?.assignment;
  const trigger = triggerOf(trace, send);
  const answer = trigger?.kind === 'receive' ? messageOf(trigger) : undefined;
  if (assignment === undefined || answer?.type !== 'Pong' || !isSame(assignment, answer.payload.notRunning))
    return undefined;
  return {
    text: `${assignment.worker} has answered a ping: it was not running ${assignment.task}. ${MASTER} has no report of that task, so it sends the task again.`,
    title: 'A task is sent again',
    focus: { chain: 1 },
  };
}

function ofStart({ worker: who, task, reason }: Assignment): Telling {
  const focus = LAST_MESSAGE;
  if (reason === 'backup')
    return {
      text: `${MASTER} has waited long for ${task}. ${who} is free, so it starts a backup: a second copy of the same task.`,
      title: `Backup of ${task}`,
      weight: 'key',
      focus,
    };
  if (reason === 'again')
    return {
      text: `${MASTER} has handed out ${task} again. ${who} starts it from the beginning.`,
      title: `Restart of ${task}`,
      focus,
    };
  return { text: `${who} starts ${task}.`, title: `${who} starts ${task}`, weight: 'detail', focus };
}

function ofMap({ worker: who, task, pairs, reason }: Detail<'map'>): Telling {
  return {
    text: `${who} finishes ${task}: it writes one pair for each word, such as ${pairsText(pairs.slice(0, 1))}, to its local disk. A hash of the word picks the reduce task.`,
    title: 'Map',
    weight: reason === 'first' ? 'turn' : 'detail',
    focus: NO_MESSAGES,
  };
}

function ofRandomMap({ worker: who, task }: Execution, world: World): Telling {
  const shares = (stateIn(worker, world, who)?.disk ?? [])
    .filter((one) => one.task === task && one.pairs.length > 0)
    .map((one) => `${pairsText(one.pairs, 2)} for ${one.reduce}`);
  return {
    text: `${who} finishes ${task}, which divides its words at random. This time it writes ${listOf(shares)}.`,
    title: 'Map',
    weight: stateIn(master, world, MASTER)?.job === 'done' ? 'detail' : 'key',
    focus: NO_MESSAGES,
  };
}

function ofWait({ worker: who, task, lacks, maps }: Detail<'wait'>): Telling {
  const asked = workersOf(maps).filter((id) => id !== who);
  return {
    text: joined([
      `${who} cannot compute ${task} without the output of ${listOf(lacks)}.`,
      asked.length > 0 && `It asks ${listOf(asked)} for the missing pairs.`,
    ]),
    title: 'A reduce waits',
    focus: { chain: 0, effects: asked.length > 0 },
  };
}

function ofReduce(detail: Detail<'reduce'>, { options, splits }: Worker): Telling {
  const isRandom = options.randomMap;
  const { worker: who, task, pairs, maps } = detail;
  const [top] = byCount(pairs);
  const [commonest] = byCount(reduce(map(splits.flat())));
  const focus = {
    ...regionsRead(detail),
    context: isRandom ? [] : [{ type: 'Region', from: workersOf(maps) }, { type: 'Write' }],
  };
  if (top === undefined)
    return {
      text: `No word went to ${task}, so ${who} has nothing to add up.`,
      title: 'An empty reduce',
      weight: 'detail',
      focus,
    };
  const now = `every “${top[0]}”`;
  if (isRandom)
    return {
      text: `Reduce: ${who} adds up the pairs that it has fetched (${pairsText(pairs)}).`,
      title: 'Reduce',
      focus,
    };
  return {
    text: `A map writes a 1 for each word, and equal words go to the same reduce task. So ${who} has ${now}, and counts ${top[1]}.`,
    phrases: { now },
    title: 'Reduce',
    // The commonest word shows the idea best.
    weight: top[1] === commonest?.[1] ? 'turn' : 'detail',
    focus,
  };
}

function ofPublish({ worker: who, task, earlier, pairs }: Detail<'publish'>, isInPlace: boolean): Telling {
  const file = `output ${fileOf(task)}`;
  if (!isInPlace)
    return earlier === null
      ? {
          text: `${who} renames its temporary file to ${file}. The whole result of ${task} appears in one atomic step.`,
          title: 'Atomic rename',
          focus: LAST_MESSAGE,
        }
      : {
          text: `${who} renames another result of ${task} to ${file}. It replaces the earlier one, so the file holds just one result.`,
          title: 'A file is replaced',
          weight: 'key',
          focus: LAST_MESSAGE,
        };
  if (earlier === null || pairs.length === 0)
    return {
      text: `${who} appends its result directly to ${file}, without a temporary file.`,
      title: 'Written in place',
      focus: LAST_MESSAGE,
    };
  const fault = 'the file repeats the counts';
  return {
    text: `${earlier === who ? `${who} ran two copies of ${task}` : `${listOf([earlier, who].sort())} both ran ${task}`}. With no temporary file, each appends directly to the output file, so ${fault}.`,
    title: 'Written twice',
    weight: 'harm',
    phrases: { fault },
    focus: {
      ...NO_MESSAGES,
      also: [...new Set([earlier, who])].map((from) => ({
        type: 'Write',
        from,
        to: FILE_SYSTEM,
        where: (one: Output) => one.task === task,
      })),
      fault: { type: 'Write', from: who },
      context: [{ type: 'Region', to: [earlier, who] }],
    },
  };
}

function ofCompletion(
  { worker: who, task, reason, rivals, left, number }: Completion,
  world: () => World,
  trace: Trace,
): Telling {
  const focus = LAST_MESSAGE;
  if (reason === 'backup' && rivals.length > 0) {
    const settled = `The backup on ${who} reports the same task first`;
    const isSlow = inReach(world(), MASTER, rivals).some((id) => {
      const state = stateIn(worker, world(), id);
      return state?.isRunning && state.options.slowdown > 1;
    });
    const now = isSlow
      ? `${listOf(rivals)} is slow with ${task}`
      : `${MASTER} has no report of ${task} from ${listOf(rivals)}`;
    return {
      text: `${now}${isSlow ? ': a straggler' : ''}. ${settled}, so ${MASTER} stops waiting.`,
      title: 'The backup wins',
      weight: 'key',
      phrases: { now, settled },
      focus,
    };
  }
  const resets = reason === 'again' ? stepsIn('reset', trace, { latest: MOST.splits }) : [];
  const lost = resets.findLast(({ detail }) => detail.task === task && detail.number < number);
  if (lost !== undefined) {
    const fault = `${lost.detail.worker} had finished ${task}`;
    const settled = `${who} has done ${task} again`;
    const why = who === lost.detail.worker ? `${MASTER} gave up that output` : 'The output was only on its local disk';
    return {
      text: `${fault}, but then ${triggerOf(trace, lost.id)?.kind === 'receive' ? 'lost its data' : 'missed its pings'}. ${why}, so ${settled}.`,
      title: 'A map is done again',
      weight: 'key',
      phrases: { fault, settled },
      focus,
    };
  }
  if (isMap(task) && left === 0)
    return {
      text: `Every map is done. ${MASTER} knows which workers hold the output, and passes that on to the reduce tasks.`,
      title: 'All maps are done',
      focus: { chain: 0 },
    };
  return {
    text: `${MASTER} records that ${who} has completed ${task}.`,
    title: `${who} reports ${task}`,
    weight: 'detail',
    focus,
  };
}

function ofFailure({ worker: who, maps, running }: Failure, keepsMaps: boolean): Telling {
  const fault = `${who} has missed ${MISSED_PINGS} pings`;
  const lost = [
    ...(keepsMaps || maps.length === 0 ? [] : [`output of ${listOf(maps.toSorted())}`]),
    ...(running === null ? [] : [`work on ${running}`]),
  ];
  return {
    text: joined([
      `${fault}, so ${MASTER} marks it as failed.`,
      lost.length > 0 && `${MASTER} gives up that worker’s ${lost.join(', and its ')}.`,
      keepsMaps && maps.length > 0 && `But it still counts ${listOf(maps)} as done there.`,
    ]),
    title: `${who} counts as failed`,
    weight: maps.length > 0 || running !== null ? 'key' : 'turn',
    phrases: { fault },
    focus: { ...NO_MESSAGES, also: [{ type: 'Ping', from: MASTER, to: who }] },
  };
}

function workersOf(executions: readonly Execution[]): readonly ProcessId[] {
  return [...new Set(executions.map((one) => one.worker))].sort();
}

function disksRead({ worker: who, maps }: Detail<'shuffle'>): string {
  const others = workersOf(maps).filter((id) => id !== who);
  const own = maps.some((one) => one.worker === who) ? ['its own disk'] : [];
  const remote = others.length > 0 ? [`the local disk${others.length > 1 ? 's' : ''} of ${listOf(others)}`] : [];
  return listOf([...own, ...remote]);
}

function regionsRead({ worker: to, task, maps }: Detail<'shuffle'>): Telling['focus'] {
  return {
    ...NO_MESSAGES,
    also: [{ type: 'Region', from: workersOf(maps), to, where: (one: Region) => one.reduce === task }],
  };
}
