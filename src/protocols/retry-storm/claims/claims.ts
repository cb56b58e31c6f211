/** What a port and its senders promise: nothing is lost track of, the queue is bounded, and an overload passes. */
import type { Claim, Finding, LiveWorld, ProcessId, Situation, Step, TraceEvent, TrueTime } from '../../toolkit.ts';
import { broken, MAX_LOSS_PPM, rangeOf, stateOf, undecided, upheld } from '../../toolkit.ts';
import type { steps } from '../algorithm/messages.ts';
import { isPort } from '../algorithm/options.ts';
import { port } from '../algorithm/port.ts';
import { sender } from '../algorithm/sender.ts';

/** By process: what came to it or began there, less what has left it, as the trace tells. */
type Balance = Readonly<Record<ProcessId, number>>;

export const conservation: Claim<Balance> = {
  id: 'conservation',
  claim: 'No request is lost track of: each one is answered, dropped, given up or still open.',
  source: 'Conservation of requests',
  on: ['receive', 'drop', 'serve', 'enqueue', 'begin', 'done', 'give-up', 'crash'],
  start: {},
  observe(balance, world, event) {
    const { process } = event;
    if (process === undefined || world.clients.includes(process)) return [balance, undefined];
    if (event.kind === 'crash') return [{ ...balance, [process]: 0 }, undefined];
    const held = (balance[process] ?? 0) + gainOf(event, isPort(process));
    const now = { ...balance, [process]: held };
    // A receive is followed by what the port does with it: judged there.
    if (event.kind !== 'step') return [now, undefined];
    const kept = keptBy(world, process);
    // The end of one request lets the next one begin in the same moment, which is told after it.
    const follows = event.name === 'done' || event.name === 'give-up' ? 1 : 0;
    if (kept === held || kept === held + follows) return [now, undefined];
    const message = `${process} should hold ${held} by what came and went, and holds ${kept}.`;
    return [now, broken([event.id], message)];
  },
};

function gainOf(event: TraceEvent, port: boolean): number {
  if (event.kind === 'receive') return port && event.type === 'Request' ? 1 : 0;
  if (event.kind !== 'step' || event.name === 'enqueue') return 0;
  return event.name === 'begin' ? 1 : -1;
}

function keptBy(world: LiveWorld, process: ProcessId): number {
  const snapshot = world.snapshotOf(process);
  return stateOf(port, snapshot)?.queue.length ?? stateOf(sender, snapshot)?.open.length ?? 0;
}

export const queueBounded: Claim<null, Step<typeof steps, 'enqueue'>> = {
  id: 'queue-bounded',
  claim: 'The queue never holds more than its capacity.',
  source: 'Kleppmann 2017, ch. 8, “Network congestion and queueing”',
  on: ['enqueue'],
  start: null,
  observe(memory, world, step) {
    const capacity = Number(world.option('capacity'));
    const { length } = step.detail;
    if (length <= capacity) return [memory, undefined];
    const message = `The queue holds ${length}, and its capacity is ${capacity}.`;
    return [memory, broken([step.id], message)];
  },
};

interface Flow {
  /** Requests answered in time, by second of true time. */
  readonly done: Readonly<Record<number, number>>;
  /** Faults under way or for good, and when one last began or ended. */
  readonly faults: number;
  readonly disturbedAt: TrueTime;
  readonly last: number;
}

/** Other faults are over at once. A crash or pause can also end by a restart, so the process's status is asked. */
const LASTING = ['cut', 'partition', 'isolate', 'degrade', 'snooze', 'drift', 'corrupt', 'hold'];
const SECOND = 1_000_000;
/** After the overload: time to drain the queue and the back-offs that have grown. */
const SETTLING = 3 * SECOND;
/** Goodput that counts as recovered, against what it was before. */
const RECOVERED = 0.8;
/** A drop within so many standard deviations may be chance. The variance of a count is taken to be the count. */
const DEVIATIONS = 3;

export const recovers: Claim<Flow> = {
  id: 'recovers',
  claim: 'With back-off, most requests are answered in time again after an overload.',
  source: 'Jacobson 1988; Brooker 2015, “Exponential backoff and jitter”',
  on: ['done', 'fault'],
  start: { done: {}, faults: 0, disturbedAt: 0, last: 0 },
  observe(flow, world, event) {
    if (event.kind === 'fault') {
      const lasts = LASTING.includes(world.faultKind?.(event.fault) ?? '');
      const faults = flow.faults + (lasts ? (event.phase === 'begin' ? 1 : -1) : 0);
      return [{ ...flow, faults, disturbedAt: world.now }, undefined];
    }
    const second = Math.floor(world.now / SECOND);
    return [{ ...flow, last: event.id, done: { ...flow.done, [second]: (flow.done[second] ?? 0) + 1 } }, undefined];
  },
  conclude: judge,
  inapplicable: (_, { scenario, option }) =>
    scenario.processes.every((id) => isPort(id) || option('retry', id) === 'exponential')
      ? undefined
      : 'back-off is switched off.',
};

/** The last whole second of the run against the last one before the overload. */
function judge(flow: Flow, world: LiveWorld): Finding | undefined {
  const surges = world
    .optionValues('surge')
    .map(rangeOf)
    .filter(([start]) => start < world.duration);
  const [from, until] = [Math.min(...surges.map(([start]) => start)), Math.max(...surges.map(([, end]) => end))];
  const before = flow.done[Math.floor(from / SECOND) - 1] ?? 0;
  const after = flow.done[Math.floor(world.duration / SECOND) - 1] ?? 0;
  const quiet = Math.max(until, flow.disturbedAt);
  if (world.optionValues('retry').some((retry) => retry !== 'exponential'))
    return undecided('This claim is about back-off, which is switched off.');
  if (surges.length === 0) return undecided('There is no overload in this run.');
  if (flow.faults > 0 || world.processes.some((id) => world.statusOf(id) !== 'up'))
    return undecided('A fault lasts to the end of the run.');
  if (world.duration - quiet < SETTLING + SECOND) return undecided('The run ends too soon after the overload.');
  if (before === 0) return undecided('No request was answered in the second before the overload.');
  const numbers = `${after} requests answered in the last second, ${before} in the second before the overload.`;
  if (after >= RECOVERED * before) return upheld(numbers);
  if (world.processes.some((id) => !isPort(id) && world.figuresOf(id, 'port').lossPpm > MAX_LOSS_PPM))
    return undecided(`Nothing is promised: more than 5 % of messages are lost. ${numbers}`);
  const drop = before - after;
  if (drop * drop <= DEVIATIONS * DEVIATIONS * (before + after))
    return undecided(`${numbers} With so few requests, that may be chance.`);
  return broken([flow.last], numbers);
}

/** The queue is full and refuses the next one. */
export const tailDrop: Situation<boolean> = {
  id: 'first-drop',
  title: 'The queue overflows for the first time',
  on: ['drop'],
  start: false,
  observe: (isSeen, _world, event) => [true, isSeen ? undefined : [event.id]],
};

/** A queue that drains gives far fewer late replies in a row. */
const LATE_IN_A_ROW = 200;

/** Memory: the late replies since the last one in time. */
export const storm: Situation<number> = {
  id: 'storm',
  title: `${LATE_IN_A_ROW} replies in a row come too late`,
  on: ['late', 'done'],
  start: 0,
  observe(before, _world, event) {
    const late = event.kind === 'step' && event.name === 'late' ? before + 1 : 0;
    return [late, late === LATE_IN_A_ROW ? [event.id] : undefined];
  },
};
