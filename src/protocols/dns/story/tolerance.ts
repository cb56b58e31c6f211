/** Caches spare the name servers, and lost queries are repeated. */
import {
  durationsOnly,
  eventsOfKind,
  type Fault,
  type Tolerance,
  type Trace,
  tolerated,
} from '../../../core/sim/define.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { AUTHORITY, isResolver } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  ofClock: (fault) =>
    durationsOnly(fault) ??
    tolerated(
      fault.kind === 'drift' &&
        fault.ppm > 0 &&
        isResolver(fault.process) &&
        `A fast clock only makes ${fault.process} drop its cache entries and repeat its queries sooner.`,
    ),
  ofFault(fault, { scenario, trace, hit: [send] }) {
    if (fault.kind === 'duplicate')
      return tolerated(
        send !== undefined &&
          ['Query', 'Referral', 'Answer'].includes(trace.word(send)) &&
          'Each query has an id, and the resolver accepts only the first reply with that id.',
      );
    if (fault.kind !== 'crash' && fault.kind !== 'pause' && fault.kind !== 'isolate' && fault.kind !== 'wipe')
      return undefined;
    if (!scenario.processes.includes(fault.process)) return undefined;
    if (!isResolver(fault.process)) return tolerated(ofNameServer(fault, fault.process, trace));
    const refills = stepsIn('store', trace, { process: fault.process }).some(({ at }) => at > fault.at);
    return tolerated(
      (fault.kind === 'wipe' || (fault.kind === 'crash' && send === undefined)) &&
        refills &&
        `${fault.process} loses only its cache, and asks the name servers again.`,
    );
  },
};

function ofNameServer(fault: Fault, server: string, trace: Trace): string | undefined {
  if (fault.kind === 'wipe')
    return server === AUTHORITY
      ? undefined
      : `${server} stores no addresses, and in this model its referral survives the loss of a disk.`;
  const until = endOf(fault) ?? Infinity;
  const answers = stepsIn('answer', trace).filter(({ at }) => at > fault.at && at < until);
  const isAsked = eventsOfKind(trace, 'send').some((id) => {
    const ends = [trace.from(id), trace.to(id)].map((lane) => trace.lanes[lane]);
    return ends.includes(server) && trace.at(id) >= fault.at && trace.at(id) <= until;
  });
  if (answers.length === 0 || isAsked) return undefined;
  if (answers.every(({ detail }) => detail.cached))
    return `Every lookup in that time is answered from a cache, so nobody asks ${server}.`;
  return server === AUTHORITY
    ? undefined
    : `A resolver caches referrals too, so it goes on without asking ${server} again.`;
}
