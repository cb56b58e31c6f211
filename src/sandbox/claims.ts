/** Claims made of code, as monitors like any other: asked again only when something has changed that they read. */

import type { Pieces } from '../base/pieces.ts';
import { beginCheck, type HistoryModel } from '../check/check-history.ts';
import { linearizabilityMonitor } from '../check/monitor.ts';
import type { Check, HistoryVerdict } from '../check/verdict.ts';
import { inPieces } from '../sim/in-pieces.ts';
import type { Finding, LiveWorld, Monitor, Situation } from '../sim/protocol.ts';
import type { TraceEvent } from '../sim/trace-event.ts';
import { stateClaim } from './any-order.ts';
import type { CodeModule, Member } from './description.ts';
import { type History, NO_HISTORY, withEvent } from './history.ts';
import type { ProcessContext } from './process.ts';
import { isVersion, placed, READS, type Sight, sorted } from './sight.ts';
import type { Answer } from './states.ts';

const MS = 1000;
const SOURCE = 'the code of this scenario';
const EVERY_EVENT = ['*'];
/** What a handler may follow, and what takes a process away: states change at no other event. */
const STATE_EVENTS = ['receive', 'timer', 'restart', 'crash'];
const PARTS = ['now', 'sent', 'steps', 'inFlight', 'operations'];
/** Steps of the search that decides at the end of a run whether its history keeps to a weaker model. */
const SEARCH_STEPS = 300_000;
const STEPS_A_PIECE = 100;

/** Whoever reads nothing of the run but states need not see every event. */
function eventsFor({ states }: Sight): readonly string[] {
  return PARTS.some((part) => states.mentions(part)) ? EVERY_EVENT : STATE_EVENTS;
}

interface Memory {
  readonly history: History;
  /** What was read of processes and of the run when the claim was asked last. */
  readonly marks: readonly unknown[];
  readonly asked: History;
  readonly reads: number;
  /** Of a situation: it needs not be asked again. */
  readonly happened?: true;
}

function start({ states }: Sight): Memory {
  const history = states.mentions('inFlight') ? { ...NO_HISTORY, inFlight: [] } : NO_HISTORY;
  return { history, marks: [], asked: history, reads: 0 };
}

type Kind = 'always' | 'atEnd' | 'sometimes';

export function monitorsOf(module: CodeModule, sight: Sight): readonly Monitor[] {
  return [
    ...module.always.map(([claim]) => always(claim, sight)),
    ...module.atEnd.map(([claim]) => atEnd(claim, sight)),
    ...(module.sometimes.length === 0 ? [] : [situationsWork(module, sight)]),
  ];
}

/** A situation breaks no claim, but one with an error can never be reached: that is told as the error of a claim is. */
function situationsWork({ sometimes }: CodeModule, sight: Sight): Monitor<readonly Memory[]> {
  const claim = 'Situations are checked without errors';
  return {
    ...{
      id: claim,
      claim,
      type: 'safety',
      source: SOURCE,
      on: eventsFor(sight),
      start: sometimes.map(() => start(sight)),
    },
    untimed: stateClaim(
      'sometimes',
      sometimes.map(([name]) => name),
      sight,
    ),
    observe: (memories, world, event) => {
      let finding: Finding | undefined;
      const next = sometimes.map(([situation], index) => {
        const memory = memories[index] as Memory;
        if (memory.happened || finding !== undefined) return memory;
        const [after, answer] = askSituation(situation, memory, world, event, sight);
        if (answer?.[0] === 3) finding = broken(answer, world, [event.id], situation);
        return after;
      });
      return [next.every((one, index) => one === memories[index]) ? memories : next, finding];
    },
  };
}

export function situationsOf({ sometimes }: CodeModule, sight: Sight): readonly Situation[] {
  return sometimes.map(
    ([claim]: Member): Situation<Memory> => ({
      id: claim,
      title: claim,
      on: eventsFor(sight),
      start: start(sight),
      observe: (memory, world, event) => {
        if (memory.happened) return [memory, undefined];
        const [next, answer] = askSituation(claim, memory, world, event, sight);
        return [next, answer?.[0] === 1 ? [event.id] : undefined];
      },
    }),
  );
}

type Asked = readonly [Memory, Answer | undefined];

/** The monitor that looks for errors asks first; the situation itself takes the same answer. */
const answered = new WeakMap<TraceEvent, Map<string, Asked>>();

function askSituation(claim: string, memory: Memory, world: LiveWorld, event: TraceEvent, sight: Sight): Asked {
  const known = answered.get(event)?.get(claim);
  if (known !== undefined) return known;
  const [next, answer] = ask('sometimes', claim, memory, world, event, sight);
  // One with an error would fail, or have to be stopped, again and again.
  const isOver = answer?.[0] === 1 || answer?.[0] === 3;
  const asked: Asked = [isOver ? { ...next, happened: true } : next, answer];
  answered.set(event, (answered.get(event) ?? new Map<string, Asked>()).set(claim, asked));
  return asked;
}

function always(claim: string, sight: Sight): Monitor<Memory> {
  return {
    ...{
      id: claim,
      claim,
      type: 'safety',
      source: SOURCE,
      on: eventsFor(sight),
      start: start(sight),
    },
    untimed: stateClaim('always', [claim], sight),
    observe: (memory, world, event) => {
      const [next, answer] = ask('always', claim, memory, world, event, sight);
      return [
        next,
        answer === undefined || answer[0] === 1 || answer[0] === 2 ? undefined : broken(answer, world, [event.id]),
      ];
    },
    conclude: ({ history, marks }, world) => {
      // Where nothing has happened that it is asked after, how the processes start is all there is.
      if (marks.length > 0) return undefined;
      const answer = put('always', claim, history, world, sight);
      return answer[0] === 1 || answer[0] === 2 ? undefined : broken(answer, world, []);
    },
  };
}

function atEnd(claim: string, sight: Sight): Monitor<Memory> {
  return {
    ...{
      id: claim,
      claim,
      type: 'liveness',
      source: SOURCE,
      on: eventsFor(sight),
      start: start(sight),
    },
    observe: (memory, world, event) => {
      const history = withEvent(memory.history, world, event);
      return [history === memory.history ? memory : { ...memory, history }, undefined];
    },
    conclude: ({ history }, world) => {
      const answer = put('atEnd', claim, history, world, sight);
      if (answer[0] === 1) return { holds: true, events: [], message: '' };
      return answer[0] === 2
        ? { holds: null, events: [], message: 'It reads the state of a process that is down.' }
        : broken(answer, world, []);
    },
  };
}

function broken(
  [verdict, message, line]: Answer,
  world: LiveWorld,
  events: Finding['events'],
  what = 'The claim',
): Finding {
  if (verdict === 3) return { holds: false, events, message: `${what} has an error: ${placed(message, line, world)}` };
  return { holds: false, events, message: message === '' ? 'It does not hold here.' : message };
}

/** undefined: nothing has changed that the claim reads. */
function ask(kind: Kind, claim: string, memory: Memory, world: LiveWorld, event: TraceEvent, sight: Sight): Asked {
  const history = withEvent(memory.history, world, event);
  const isFirst = memory.marks.length === 0;
  // States of another interpreter are texts: whether they have changed matters to those who have read them.
  const marks =
    isFirst || !sight.isApart || (memory.reads & READS.nodes) !== 0
      ? marksOf(world, sight, memory.marks)
      : memory.marks;
  if (marks === memory.marks && !hasGrown(memory, history))
    return [history === memory.history ? memory : { ...memory, history }, undefined];
  const answer = put(kind, claim, history, world, sight);
  return [{ history, marks, asked: history, reads: memory.reads | answer[4] }, answer];
}

function hasGrown({ reads, asked }: Memory, now: History): boolean {
  return (
    (reads & READS.now) !== 0 ||
    ((reads & READS.sent) !== 0 && asked.sent !== now.sent) ||
    ((reads & READS.steps) !== 0 && asked.steps !== now.steps) ||
    ((reads & READS.inFlight) !== 0 && asked.inFlight !== now.inFlight) ||
    ((reads & READS.operations) !== 0 && asked.operations !== now.operations)
  );
}

/** `before` itself where nothing that claims have read of processes is another. */
function marksOf(world: LiveWorld, sight: Sight, before: readonly unknown[]): readonly unknown[] {
  const { processes } = world;
  let same = before.length === processes.length;
  const marks = processes.map((process, index) => {
    const seen = world.statusOf(process) === 'crashed' ? undefined : sight.see(world.snapshotOf(process));
    const mark = isVersion(seen) ? seen.mark : seen;
    if (same && mark !== before[index]) same = false;
    return mark;
  });
  return same ? before : marks;
}

function put(kind: Kind, claim: string, history: History, world: LiveWorld, sight: Sight): Answer {
  const { states } = sight;
  const text = () => {
    const up = sorted(world, sight, false);
    const crashed = sorted(world, sight, true);
    const { from, steps } = states.newSteps(history.steps);
    const run = {
      ...{ now: world.now / MS, sent: history.sent, stepsFrom: from, steps, crashed },
      mentioned: PARTS.filter((part) => states.mentions(part)),
      inFlight: (history.inFlight ?? []).map(({ message }) => message),
      operations: states.mentions('operations') ? history.operations.slice(0) : [],
    };
    return JSON.stringify({ kind, claim, up: up.slots, plain: up.plain, data: up.data, cast: world.processes, run });
  };
  return states.ask(text);
}

/** What stopped processes for good. */
export const RUNS_WITHOUT_ERRORS: Monitor<null> = {
  id: 'The code runs without errors',
  claim: 'The code runs without errors',
  type: 'safety',
  source: SOURCE,
  on: ['error'],
  start: null,
  observe: (memory, world, event) => {
    const { process = '' } = event;
    const failure = (world.snapshotOf(process).context as Partial<ProcessContext> | undefined)?.failure;
    if (failure === undefined) return [memory, undefined];
    const where = failure.line === 0 ? ':' : ',';
    const message = `${process}${where} ${placed(failure.message, failure.line, world)}`;
    return [memory, { holds: false, events: [event.id], message }];
  },
};

/** What clients are promised. */
export function consistencyMonitor(model: CodeModule['consistency']): readonly Monitor[] {
  if (model === 'none') return [];
  if (model === 'linearizable') return [linearizabilityMonitor('Herlihy and Wing 1990')];
  return [weaker(model)];
}

function* checking(check: Check): Pieces<HistoryVerdict | undefined> {
  for (let left = SEARCH_STEPS; left > 0; left -= STEPS_A_PIECE) {
    const verdict = check.advance(STEPS_A_PIECE);
    if (verdict !== undefined) return verdict;
    yield;
  }
  return undefined;
}

function weaker(model: Exclude<HistoryModel, 'linearizable'>): Monitor<History> {
  const claim =
    model === 'sequential' ? 'One order explains what all clients see' : 'In the end all clients see the same';
  return {
    ...{
      id: model,
      claim,
      type: 'safety',
      source: SOURCE,
      on: ['invoke', 'respond'],
      start: NO_HISTORY,
    },
    observe: (history, world, event) => [withEvent(history, world, event), undefined],
    conclude: ({ operations }) => {
      const verdict = inPieces(checking(beginCheck(operations.slice(0), model)));
      if (verdict === undefined || verdict.verdict === 'undecided')
        return { holds: null, events: [], message: 'The history is too long to be decided.' };
      return {
        holds: verdict.verdict === 'holds',
        events: [],
        message: verdict.verdict === 'holds' ? '' : verdict.message,
      };
    },
  };
}
