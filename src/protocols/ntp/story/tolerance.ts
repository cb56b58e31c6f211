/** A majority of servers corrects a client’s clock. */
import { say, type Words } from '#say';
import {
  type EventId,
  type Fault,
  type FaultedRun,
  majorityNeed,
  type Tolerance,
  type Trace,
} from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { serversIn } from './corrections.ts';

type RoundEnd = { readonly id: EventId; readonly process: string };

export const tolerance: Tolerance = {
  despite: ['step-always', 'trust-one-way', 'trust-first-server'],
  needs: ({ scenario, world }) => {
    if (scenario.flaws.includes('trust-first-server')) return [];
    const servers = serversIn(world);
    const rule = (count: number) =>
      `a correction needs ${servers.length > 1 ? `${count} that agree` : 'the server’s reply'}`;
    return [
      { ...majorityNeed(servers, 'time servers', rule), by: scenario.processes.filter((id) => !servers.includes(id)) },
    ];
  },
  ofFault(fault, run) {
    if (fault.kind === 'trigger' && fault.timer === 'slewEnd')
      return (
        stepsIn('adjust', run.trace, { process: fault.process }).some(({ at }) => at > fault.at) &&
        say`${fault.process} stops one correction early, but measures its remaining error in the next round.`
      );
    return tellLostReply(fault, run);
  },
  ofClock: ({ process, at }, { trace }) => {
    if (stepsIn('adjust', trace, { since: at }).some(({ detail }) => detail.left.includes(process)))
      return say`A majority of the servers agrees on another time, so ${process} is outvoted.`;
    const next = stepsIn('adjust', trace, { process }).find((step) => step.at > at);
    return next && say`${process} keeps asking for the time, and corrects its clock by the replies.`;
  },
};

/** What a client does in a round in which the fault has cost it a reply. */
function tellLostReply(fault: Fault, run: FaultedRun): Words | false {
  const { scenario, trace } = run;
  const corrections = stepsIn('adjust', trace, { since: fault.at });
  const failed = stepsIn('undecided', trace, { since: fault.at }).find((end) => lacksReply(end, fault, run));
  if (failed !== undefined)
    return (
      corrections.some(({ id, process }) => process === failed.process && id > failed.id) &&
      say`${failed.process} asks again in every round, so a round without enough replies only postpones its correction.`
    );
  const partial = corrections.find((end) => lacksReply(end, fault, run));
  return (
    partial !== undefined &&
    !scenario.flaws.includes('trust-first-server') &&
    say`${partial.process} waits for the missing reply until its timeout, and then follows the majority that has replied.`
  );
}

/** The round that ends with this step lacks a reply which the fault has hit, or whose server it has stopped. */
function lacksReply(end: RoundEnd, fault: Fault, { trace, world, hit }: FaultedRun): boolean {
  const { process } = end;
  const poll = stepsIn('poll', trace, { process }).findLast(({ id }) => id < end.id);
  if (poll === undefined) return false;
  const replies = stepsIn('exchange', trace, { process }).filter(({ id }) => poll.id < id && id < end.id);
  const silent = serversIn(world).filter((server) => replies.every(({ detail }) => detail.server !== server));
  if (fault.kind === 'crash' || fault.kind === 'pause')
    return silent.includes(fault.process) && poll.at < (fault.until ?? Infinity);
  return (
    fault.kind !== 'duplicate' &&
    hit.some((send) => {
      const { client, server, round } = exchangeOf(send, trace);
      return client === process && round === poll.detail.round && silent.includes(server);
    })
  );
}

function exchangeOf(send: EventId, trace: Trace) {
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  const request = payloadAt('Request', trace, send);
  return request
    ? { client: from, server: to, round: request.round }
    : { client: to, server: from, round: payloadAt('Reply', trace, send)?.round };
}
