/** Caches spare the name servers, and a query is answered only once. */

import { say, type Words } from '#say';
import {
  durationsOnly,
  eventsOfKind,
  type Fault,
  silences,
  statesIn,
  type Tolerance,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { absenceExpires, addressExpires } from '../algorithm/cache.ts';
import { AUTHORITY, isResolver } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { repeatsQuery, resolver } from '../algorithm/resolver.ts';

export const tolerance: Tolerance = {
  despite: ['ignore-ttl', 'keep-absence', 'ask-once'],
  ofClock: (fault, { world }) =>
    durationsOnly(fault) ||
    (fault.kind === 'drift' &&
      fault.ppm > 0 &&
      isResolver(fault.process) &&
      keepsTime(world) &&
      say`A fast clock only makes ${fault.process} drop its cache entries and repeat its queries sooner.`),
  ofFault(fault, { scenario, trace, hit: [send] }) {
    if (fault.kind === 'duplicate')
      return (
        send !== undefined &&
        ['Query', 'Referral', 'Answer'].includes(trace.word(send)) &&
        'Each query has an id, and the resolver accepts only the first reply with that id.'
      );
    if (!silences(fault) && fault.kind !== 'wipe') return undefined;
    const isNameServer = scenario.processes.includes(fault.process) && !isResolver(fault.process);
    return isNameServer && send === undefined && ofNameServer(fault, fault.process, trace);
  },
};

function keepsTime(world: World): boolean {
  return statesIn(resolver, world).every(
    (state) => addressExpires(state) && absenceExpires(state) && repeatsQuery(state),
  );
}

function ofNameServer(fault: Fault, server: string, trace: Trace): Words | undefined {
  if (fault.kind === 'wipe')
    return server === AUTHORITY
      ? undefined
      : say`${server} stores no addresses, and in this model its referral survives the loss of a disk.`;
  const until = endOf(fault) ?? Infinity;
  const answers = stepsIn('answer', trace).filter(({ at }) => at > fault.at && at < until);
  const isAsked = eventsOfKind(trace, 'send').some((id) => {
    const ends = [trace.from(id), trace.to(id)].map((lane) => trace.lanes[lane]);
    return ends.includes(server) && trace.at(id) >= fault.at && trace.at(id) <= until;
  });
  if (answers.length === 0 || isAsked) return undefined;
  if (answers.every(({ detail }) => detail.cached))
    return say`Every lookup in that time is answered from a cache, so nobody asks ${server}.`;
  return server === AUTHORITY
    ? undefined
    : say`A resolver caches referrals too, so it goes on without asking ${server} again.`;
}
