/** Whether the overload has passed, judged by the last second of the run. */
import { say, type Words } from '#say';
import type { EndedRun, OutcomeTelling, Risk, Telling, World } from '../../toolkit.ts';
import { count, lengthText, outagesOf, statesIn, withStatus } from '../../toolkit.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { hasRoom, port } from '../algorithm/port.ts';
import { nextBackOff, sender } from '../algorithm/sender.ts';
import { storm } from '../claims/claims.ts';
import { capacityOf, flowBefore, isQueueLong, surgePhase } from './load.ts';
import { NONE_IN_TIME } from './work.ts';

const HARM = { result: 'allowed', isKey: true } as const;

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts } = run;
  const isBroken = verdicts.some(({ holds }) => holds === false);
  const flawed = isBroken && ofBrokenQueue(world, run);
  if (flawed) return { ...flawed, ...HARM };
  const { done = 0, late = 0, retries = 0, drops = 0, begun = 0 } = flowBefore(trace, world.at, 1e6);
  const isOverloaded = withStatus(world, 'up', ['port']).length > 0 && isQueueLong(world);
  if (isOverloaded && done === 0 && retries > 0 && begun + retries > capacityOf(world)) {
    const trigger = surgePhase(world, 0) === 'over' ? 'surge' : outagesOf(trace, 'port', world.at).at(-1)?.kind;
    const text = say`${trigger ? say`The ${trigger} is over, but` : 'Now'} <fault>retries keep the server overloaded</fault>. Requests wait longer than the timeout. ${NONE_IN_TIME}`;
    return { ...HARM, title: 'Still overloaded', text };
  }
  if (isBroken) return undefined;
  if (done + late > 0 && late + drops > 0) {
    const dropped = drops > 0 ? say`, and the queue dropped ${count(drops, 'request')}` : '';
    const text = say`In the last second, ${done} ${done === 1 ? 'reply' : 'replies'} came in time and ${late} too late${dropped}.`;
    return { ...HARM, title: 'Requests still fail', text };
  }
  const givenUp = stepsIn('give-up', trace).length;
  if (givenUp > 0)
    return {
      ...HARM,
      title: 'Requests were given up',
      text: say`The senders gave up ${count(givenUp, 'request')}, because even the last try got no reply in time.`,
    };
  if (done === 0) return { result: 'open', text: 'No reply has arrived in the last second of the run.' };
  const settled = say`every reply comes in time`;
  const fine = { result: 'fine', isKey: true, risk: riskIn(world) } as const;
  return lastStep('retry', trace)
    ? {
        ...fine,
        title: 'Recovered',
        text: say`${reliefOf(world, run)} At the end, <settled>${settled}</settled>.`,
        assumes: [hasRoom, nextBackOff],
        plain: say`Some requests were retried. At the end, ${settled}.`,
      }
    : { ...fine, title: 'No retries', text: say`No request was retried, and <settled>${settled}</settled>.` };
}

function ofBrokenQueue(world: World, { trace }: EndedRun): Telling | undefined {
  const { queue = [], capacity = 0, service = 0 } = statesIn(port, world)[0] ?? {};
  const wait = queue.length * service;
  const isLate = statesIn(sender, world).every(({ options }) => wait > options.timeout);
  if (queue.length > capacity && isLate && withStatus(world, 'up', ['port']).length > 0) {
    const fault = say`must wait ${lengthText(wait)}`;
    const text = say`The queue has no limit, so it drops nothing and grows. A request now <fault>${fault}</fault>, which is longer than its timeout.`;
    const plain = say`The queue holds more than its capacity. A request now ${fault}, which is longer than its timeout.`;
    return {
      title: lastStep('drop', trace) ? 'The queue is too long' : 'The queue has no limit',
      text,
      assumes: [hasRoom],
      plain,
    };
  }
  const { overwritten = 0 } = flowBefore(trace, world.at, world.at);
  const text = say`When the queue is full, a new request overwrites the last one. So ${count(overwritten, 'request')} disappeared, neither answered nor counted as dropped.`;
  return overwritten > 0 ? { title: 'Requests disappear', text } : undefined;
}

function reliefOf(world: World, { scenario, trace }: EndedRun): Words {
  const senders = statesIn(sender, world).map(({ options }) => options);
  const { capacity = 0 } = statesIn(port, world)[0] ?? {};
  const allBackOff = senders.every(({ retry }) => retry === 'exponential') && lastStep('wait', trace) !== undefined;
  // A fault of more than one message may be what has emptied the queue.
  if (allBackOff && scenario.faults.every((fault) => 'message' in fault))
    return senders.some(({ jitter }) => jitter)
      ? say`The senders wait longer before each retry, each for a random time, so the queue drains.`
      : say`Back-off without jitter (a random wait) sends the retries in waves, but the queue still drains.`;
  if (senders.every(({ timeout }) => (capacity * 1e6) / capacityOf(world) < timeout))
    return say`The queue has only ${capacity} places, so even a full queue is served within the timeout.`;
  return say`The retries did not keep the server overloaded.`;
}

/** A storm sustains itself if the senders can fill the queue beyond their timeout, and their retries exceed the capacity. */
function riskIn(world: World): Risk | undefined {
  const senders = statesIn(sender, world).map(({ options }) => options);
  const { capacity = 0, service = 0 } = statesIn(port, world)[0] ?? {};
  const open = senders.reduce((sum, { limit }) => sum + limit, 0);
  const load = senders.reduce((sum, { maxTries, interval }) => sum + (maxTries * service) / interval, 0);
  const wait = Math.min(capacity, open) * service;
  if (load <= 1 || !senders.every(({ retry, timeout }) => retry === 'at-once' && timeout < wait)) return undefined;
  const text =
    'Senders retry at once, and a full queue outlasts their timeout. So one short overload can become a lasting one.';
  return { text, damage: storm.id };
}
