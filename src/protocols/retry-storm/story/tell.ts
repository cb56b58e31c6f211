/** Tells whether the server works on requests that somebody still waits for. */
import { count, lengthText, timeText } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type FoundStep,
  type OutcomeTelling,
  type Scenario,
  stateOf,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type TrueTime,
  tellObstacles,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { outagesOf, scanSince } from '../../../draw/scene/plot/parts.ts';
import { detailOf, type Request, stepAt, stepsIn } from '../algorithm/messages.ts';
import { port } from '../algorithm/port.ts';
import { sender, surgeOf } from '../algorithm/sender.ts';
import { overwrites, type Slice, scanSlices } from './flow.ts';

/** Replies between two sentences. */
const EVERY = 25;
/** A sentence sums up this much time, µs. */
const RECENT = 250_000;

function flowBefore(trace: Trace, at: TrueTime, length: number): Partial<Slice> {
  const since = at - length;
  const [flow] = scanSince(scanSlices(at, length, since), trace, since);
  if (!flow?.late) return flow ?? {};
  // A second reply to a try that was answered in time is ignored too, but it is not late.
  const keyOf = ({ process, detail }: FoundStep<Request>) => `${process} ${detail.request} ${detail.attempt}`;
  const answered = new Set(stepsIn('done', trace, { since: since - length }).map(keyOf));
  const copies = stepsIn('late', trace, { since }).filter(
    (one) => one.at >= since && one.at < at && answered.has(keyOf(one)),
  );
  return { ...flow, late: flow.late - copies.length };
}

function hasRetried(trace: Trace): boolean {
  return stepsIn('retry', trace, { latest: 1 }).length > 0;
}

function capacityOf(world: World): number {
  const drift = world.processes.find(({ id }) => id === 'port')?.clock.drift ?? 0;
  return Math.round((1e6 + drift) / (statesIn(port, world)[0]?.service ?? 1));
}

/** Each sender times the surge by its own clock. The phase must have lasted for `margin` µs. */
function surgePhase(world: World, margin: number): 'on' | 'over' | undefined {
  const [start, end] = surgeOf(world);
  const clocks = world.processes
    .filter(({ snapshot, status }) => status === 'up' && stateOf(sender, snapshot))
    .map(({ clock }) => clock.monotonic);
  if (clocks.some((now) => now > start + margin && now < end)) return 'on';
  return start < end && clocks.length > 0 && clocks.every((now) => now > end + margin) ? 'over' : undefined;
}

/** Whether the wait in the queue takes up most of a timeout. */
function isQueueLong(world: World): boolean {
  const { queue = [], service = 0 } = statesIn(port, world)[0] ?? {};
  return statesIn(sender, world).some(({ options }) => 2 * queue.length * service > options.timeout);
}

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const served = detailOf('serve', event)?.served;
  if (served !== undefined) return served % EVERY === 0 ? ofLoad(event, served, world, past) : undefined;
  return scenario.faults.some(({ at }) => at <= event.at) ? ofObstacle(event, world, past) : undefined;
}

/** What a sender does while the server is stopped or out of reach. */
function ofObstacle({ id }: TraceEvent, world: () => World, past: Trace): Telling | undefined {
  const step = stepAt(past, id);
  if (step?.name !== 'retry' && step?.name !== 'give-up') return undefined;
  const obstacle = tellObstacles(world(), step.process, ['port']);
  if (obstacle === '') return undefined;
  return step.name === 'retry'
    ? { title: 'Retries in an outage', text: `A sender retries a request that has timed out. ${obstacle}` }
    : { title: 'A request is given up', text: `A sender gives up a request after its last try. ${obstacle}` };
}

function ofLoad(event: TraceEvent, served: number, world: () => World, past: Trace): Telling | undefined {
  const { done = 0, late = 0, retries = 0, drops = 0 } = flowBefore(past, event.at, RECENT);
  if (late > 0 && done === 0 && retries > 0 && surgePhase(world(), 2 * RECENT) === 'over' && isQueueLong(world()))
    return {
      title: 'Retries take over',
      text: 'The surge is over, but retries keep the queue long. Still no reply is in time.',
      phrases: { now: 'surge', fault: 'retries keep the queue long' },
      weight: 'key',
    };
  if (late > 0 && done === 0 && isQueueLong(world()))
    return {
      title: 'No reply in time',
      text: `Every request times out before its reply comes. The server is busy, but all its work is wasted.${drops > 0 ? ' Its full queue drops requests.' : ''}`,
      phrases: { fault: 'all its work is wasted' },
      weight: 'key',
    };
  if (late > 0)
    return {
      title: 'Some replies are late',
      text: 'Not every reply comes while its sender still waits. A late reply is ignored.',
      phrases: { fault: 'A late reply' },
    };
  const isSurging = surgePhase(world(), RECENT) === 'on';
  if (done === 0 || (!isSurging && surgePhase(world(), 0) === 'on')) return undefined;
  // The sentences below speak of all senders.
  if (world().links.some(({ cut, from, to }) => cut && [from, to].includes('port'))) return undefined;
  if (drops > 0)
    return {
      title: 'The queue is full',
      text: 'The full queue drops requests. Those that get in are answered in time.',
      phrases: { settled: 'answered in time' },
    };
  if (isSurging) return ofSurge(world());
  const phrases = { settled: 'Replies come in time' };
  if (hasRetried(past)) return { title: 'In time again', text: 'Replies come in time again.', phrases };
  return {
    title: 'Normal load',
    text: `The server can answer ${capacityOf(world())} requests per second. Replies come in time.`,
    phrases,
    weight: served < 2 * EVERY ? 'detail' : 'turn',
  };
}

/** The surge has begun some time ago. A drifting clock hides when. */
function ofSurge(world: World): Telling {
  const isTrueTime = world.processes.every(({ clock }) => clock.monotonic === world.at);
  const state = isTrueTime ? `began at ${timeText(surgeOf(world)[0])}` : 'is under way';
  return {
    title: 'During the surge',
    text: `A surge of requests ${state}. The server can answer only ${capacityOf(world)} per second; any more must wait in its queue.`,
    phrases: { now: 'surge of requests' },
  };
}

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  const { done = 0, late = 0, retries = 0, drops = 0, begun = 0 } = flowBefore(trace, world.at, 1e6);
  const givenUp = stepsIn('give-up', trace).length;
  const losses = givenUp > 0 && `The senders gave up ${count(givenUp, 'request')}.`;
  const isKey = true;
  const flawed = ofQueueFlaw(world, scenario, trace);
  if (flawed) return { ...flawed, result: 'harm', isKey };
  const isOverloaded = withStatus(world, 'up', ['port']).length > 0 && isQueueLong(world);
  if (isOverloaded && done === 0 && retries > 0 && begun + retries > capacityOf(world)) {
    const trigger = surgePhase(world, 0) === 'over' ? 'surge' : outagesOf(trace, 'port', world.at).at(-1)?.kind;
    const cause = trigger ? `The ${trigger} is over, but retries` : 'Now retries';
    const text = `${cause} keep the server overloaded. Requests wait longer than the timeout, so no reply is in time.`;
    return {
      result: 'harm',
      title: 'Still overloaded',
      text,
      phrases: { fault: 'retries keep the server overloaded' },
      isKey,
    };
  }
  if (verdicts.some(({ holds }) => holds === false)) return undefined;
  if (done + late === 0)
    return losses
      ? { result: 'harm', text: losses, isKey }
      : { result: 'open', text: 'No reply has arrived in the last second of the run.' };
  if (late + drops > 0)
    return {
      result: 'harm',
      title: 'Requests still fail',
      text: `In the last second, ${done} ${done === 1 ? 'reply' : 'replies'} came in time and ${late} too late${drops > 0 ? `, and the queue dropped ${count(drops, 'request')}` : ''}.`,
      isKey,
    };
  if (losses)
    return {
      result: 'harm',
      title: 'Requests were given up',
      text: `For a while, replies did not come in time. ${losses} In the last second, no reply was late.`,
      isKey,
    };
  const phrases = { settled: 'every reply comes in time' };
  if (!hasRetried(trace))
    return {
      result: 'fine',
      title: 'No retries',
      text: 'No request was retried, and every reply comes in time.',
      phrases,
      isKey,
    };
  return {
    result: 'fine',
    title: 'Recovered',
    text: `${reliefOf(world, scenario)} At the end, every reply comes in time.`,
    phrases,
    isKey,
  };
}

function ofQueueFlaw(world: World, { flaws }: Scenario, trace: Trace): Telling | undefined {
  const { queue = [], capacity = 0, service = 0 } = statesIn(port, world)[0] ?? {};
  const wait = queue.length * service;
  const isLate = statesIn(sender, world).every(({ options }) => wait > options.timeout);
  if (queue.length > capacity && isLate && withStatus(world, 'up', ['port']).length > 0) {
    const fault = `must wait ${lengthText(wait)}`;
    return {
      title: 'The queue has no limit',
      text: `The queue has no limit, so it drops nothing and grows. A request now ${fault}, which is longer than its timeout.`,
      phrases: { fault },
    };
  }
  const vanished = flaws.includes('overwrite') ? overwrites(trace, 0).length : 0;
  if (vanished === 0) return undefined;
  return {
    title: 'Requests disappear',
    text: `When the queue is full, a new request overwrites the last one. So ${count(vanished, 'request')} disappeared, neither answered nor counted as dropped.`,
  };
}

function reliefOf(world: World, { faults }: Scenario): string {
  const senders = statesIn(sender, world).map(({ options }) => options);
  const { capacity = 0 } = statesIn(port, world)[0] ?? {};
  // A fault of more than one message may be what has emptied the queue.
  if (faults.every((fault) => 'message' in fault) && senders.every(({ retry }) => retry === 'exponential'))
    return senders.some(({ jitter }) => jitter)
      ? 'The senders wait longer before each retry, each for a random time, so the queue drains.'
      : 'Back-off without jitter (a random wait) sends the retries in waves, but the queue still drains.';
  if (senders.every(({ timeout }) => (capacity * 1e6) / capacityOf(world) < timeout))
    return `The queue has only ${capacity} places, so even a full queue is served within the timeout.`;
  return 'The retries did not keep the server overloaded.';
}
