/** Why one message or one sender makes little difference. */
import { say } from '#say';
import {
  durationsOnly,
  type Fault,
  type FaultedRun,
  type FoundStep,
  harmful,
  ifHarmless,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';
import { isPort } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['no-back-off', 'no-limit', 'overwrite'],
  ofClock: durationsOnly,
  ofFault,
};

function ofFault(fault: Fault, run: FaultedRun): Why {
  if ('message' in fault) return ofMessage(fault, run);
  const isCut = fault.kind === 'cut' || fault.kind === 'isolate' || fault.kind === 'partition';
  if (!isCut && fault.kind !== 'crash' && fault.kind !== 'wipe') return undefined;
  if (!isCut && !isPort(fault.process))
    return (
      hasOpenRequest(fault.process, fault.at, run) &&
      say`${fault.process} forgets its open requests and does not retry them, so the server gets no extra load.`
    );
  const { trace } = run;
  const lost = lostTries(run);
  const keyOf = ({ process, detail }: FoundStep<{ readonly request: number }>) => `${process} ${detail.request}`;
  const tries = new Map(stepsIn('retry', trace).map((one) => [keyOf(one), one.detail.attempt]));
  if (stepsIn('give-up', trace).some((one) => (lost.get(keyOf(one)) ?? 0) >= (tries.get(keyOf(one)) ?? 1)))
    return harmful('Some requests use up all their tries during this outage, so their senders give up.');
  const retried = stepsIn('done', trace).filter(({ at, detail }) => at > fault.at && detail.attempt > 1);
  if (isCut)
    return (
      retried.some((one) => lost.has(keyOf(one))) &&
      'A request without a reply is retried, and gets through once the link works again.'
    );
  const queued = stepsIn('enqueue', trace).filter(({ at }) => at < fault.at);
  const earlier = new Set(queued.map(({ detail }) => `${detail.from} ${detail.request}`));
  return (
    retried.some((one) => lost.has(keyOf(one)) || earlier.has(keyOf(one))) &&
    'The server forgets its queue, but the senders retry each request that gets no reply.'
  );
}

function hasOpenRequest(process: string, at: number, { trace }: FaultedRun): boolean {
  const count = (name: 'begin' | 'done' | 'give-up') =>
    stepsIn(name, trace, { process }).filter((step) => step.at < at).length;
  return count('begin') > count('done') + count('give-up');
}

/** By `sender request`: how many of its tries or replies the fault destroys. */
function lostTries({ trace, hit }: FaultedRun): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const send of hit) {
    const message = messageAt(trace, send);
    const sender = trace.lanes[message?.type === 'Request' ? trace.from(send) : trace.to(send)];
    const key = `${sender} ${message?.payload.request}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
}

function ofMessage({ kind }: Fault, { trace, hit }: FaultedRun): Why {
  const [send, second] = hit;
  const message = send !== undefined && second === undefined && messageAt(trace, send);
  if (send === undefined || !message) return undefined;
  const { request, attempt } = message.payload;
  const process = trace.lanes[message.type === 'Request' ? trace.from(send) : trace.to(send)] ?? '';
  if (kind === 'duplicate')
    return message.type === 'Request'
      ? say`The copy costs the server at most one place in its queue, and ${process} uses at most one reply.`
      : say`${process} uses at most one reply to a request, and ignores any other.`;
  const ofRequest = (name: 'done' | 'retry') =>
    stepsIn(name, trace, { process }).find(({ id, detail }) => id > send && detail.request === request)?.detail;
  const answered = ofRequest('done')?.attempt;
  if (answered === attempt) return say`${process} still gets the reply to request ${request} before its timeout.`;
  if (ofRequest('retry') === undefined) return undefined;
  if (answered !== undefined)
    return say`${process} retries request ${request} after its timeout, and try ${answered} is answered in time.`;
  return ifHarmless(
    say`${process} retries request ${request} after its timeout, and one more try hardly changes the load.`,
  );
}
