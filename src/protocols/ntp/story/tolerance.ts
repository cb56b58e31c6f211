/** A majority of servers corrects a client’s clock. */
import {
  type EventId,
  type Fault,
  harmful,
  majorityNeed,
  type RunSoFar,
  type Tolerance,
  type Trace,
  tolerated,
  type World,
} from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { serversIn } from './corrections.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario, world }) => {
    const servers = serversIn(world);
    const rule = (count: number) =>
      `a correction needs ${servers.length > 1 ? `${count} that agree` : 'the server’s reply'}`;
    return [
      { ...majorityNeed(servers, 'time servers', rule), by: scenario.processes.filter((id) => !servers.includes(id)) },
    ];
  },
  ofFault(fault, run) {
    if (fault.kind === 'wipe')
      return tolerated(`${fault.process} keeps nothing on its disk, and its clock runs on through the restart.`);
    if (fault.kind === 'delay' && run.hit.some((send) => isUsedForCorrection(send, run.trace)))
      return harmful(
        'NTP assumes that both directions take equally long, so a late message shifts the estimate by half its delay.',
      );
    return tolerated(tellLostReply(fault, run, run.hit.length));
  },
  ofClock: ({ process, at }, { trace }) => {
    if (stepsIn('adjust', trace, { since: at }).some(({ detail }) => detail.left.includes(process)))
      return tolerated(`A majority of the servers agrees on another time, so ${process} is outvoted.`);
    const next = stepsIn('adjust', trace, { process }).find((step) => step.at > at);
    return tolerated(next && `${process} keeps asking for the time, and corrects its clock by the replies.`);
  },
};

/** What a client does in a round in which a reply is missing. */
function tellLostReply(
  fault: Fault,
  { trace, world }: RunSoFar & { readonly world: World },
  hits: number,
): string | false {
  const servers = serversIn(world);
  const stopsServer = (fault.kind === 'crash' || fault.kind === 'pause') && servers.includes(fault.process);
  if (!stopsServer && (hits === 0 || fault.kind === 'duplicate' || fault.kind === 'crash')) return false;
  const corrections = stepsIn('adjust', trace, { since: fault.at });
  const [failed] = stepsIn('undecided', trace, { since: fault.at });
  if (failed !== undefined)
    return (
      corrections.some(({ id, process }) => process === failed.process && id > failed.id) &&
      `${failed.process} asks again in every round, so a round without enough replies only postpones its correction.`
    );
  const partial = corrections.find(({ detail }) => detail.agreeing.length + detail.left.length < servers.length);
  return (
    partial !== undefined &&
    `${partial.process} waits for the missing reply until its timeout, and then follows the majority that has replied.`
  );
}

/** The message is part of the only exchange that a correction rests on. */
function isUsedForCorrection(send: EventId, trace: Trace): boolean {
  const isRequest = trace.word(send) === 'Request';
  const process = trace.lanes[isRequest ? trace.from(send) : trace.to(send)] ?? '';
  const round = (payloadAt('Request', trace, send) ?? payloadAt('Reply', trace, send))?.round;
  return stepsIn('adjust', trace, { process, since: trace.at(send) }).some(
    ({ id, detail }) =>
      detail.agreeing.length + detail.left.length === 1 && payloadAt('Reply', trace, trace.cause(id))?.round === round,
  );
}
