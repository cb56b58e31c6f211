/** A lease is there so that somebody can write. Says how well that went, and who waits for what. */

import { say, type Words } from '#say';
import type { ProcessId, RunResult, RunSoFar, Trace, Wait, Work, World } from '../../toolkit.ts';
import {
  countMeasure,
  exactLength,
  harmMeasure,
  inReach,
  recurringJobs,
  stateIn,
  timeText,
  withStatus,
} from '../../toolkit.ts';
import { playing, resourceOf, storesOf } from '../algorithm/cast.ts';
import { holderMachine, leaseEnd, stillValid } from '../algorithm/holder.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { clientsJudge } from '../algorithm/options.ts';
import { storeMachine } from '../algorithm/store-machine.ts';
import { acceptedWrites, lostUpdates, skippedWrites } from './outcome.ts';
import { currentGrant, isForged, leasesExpire, tokenOf } from './owner.ts';

export function work(world: World, { scenario, trace }: RunSoFar): readonly Work[] {
  const times = acceptedWrites(trace).map(({ at }) => at);
  const last = times.at(-1);
  const clients = withStatus(world, 'up', playing('holder', scenario.processes));
  const outage = last === undefined ? 'No write succeeds.' : say`No write succeeds after ${timeText(last)}.`;
  return [
    {
      id: 'writes',
      jobs: recurringJobs(times, clients.find((id) => tokenOf(world, id) > 0) ?? clients[0]),
      isOngoing: true,
      tell: ({ waiting }) => (waiting > 0 ? outage : 'The writes go on.'),
      wait: 'The longest time without a write',
    },
  ];
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const { scenario, trace } = run;
  const writes = acceptedWrites(trace);
  const spoiled = spoiledWrites(trace);
  return [
    harmMeasure('lost-updates', 'The number of lost updates', lostUpdates(world, trace) + skippedWrites(run).length),
    { name: 'The last writer', text: writes.at(-1)?.detail.client ?? 'nobody' },
    countMeasure('accepted-writes', 'The number of accepted writes', writes.length, {
      tolerance: 1,
      kind: 'slower',
      isLessWorse: true,
    }),
    countMeasure('refused-writes', 'The number of refused writes', stepsIn('write', trace).length - writes.length),
    // If the clients judge expiry, the store does not know whether a lease is still running.
    ...(clientsJudge(scenario)
      ? []
      : [
          harmMeasure(
            'double-grants',
            'The number of grants while another client still has the lease',
            doubleGrants(trace),
          ),
        ]),
    // One write may always be under way when a lease ends.
    harmMeasure(
      'spoiled-writes',
      'The number of the holder’s writes that fail because a former holder still writes',
      spoiled,
      { tolerance: 1 },
    ),
  ];
}

/** A new leader of a group need not have told the end of the lease before, so only one store's grants are compared. */
function doubleGrants(trace: Trace): number {
  const steps = (['grant', 'expire', 'release'] as const)
    .flatMap((name) => stepsIn(name, trace))
    .sort((a, b) => a.id - b.id);
  return steps.filter(({ id, process, detail }, index) => {
    const before = steps[index - 1];
    if (before?.process !== process || before.detail.client === detail.client) return false;
    return trace.word(id) === 'grant' && trace.word(before.id) === 'grant';
  }).length;
}

function spoiledWrites(trace: Trace): number {
  let holder: ProcessId | null = null;
  let isOvertaken = false;
  let spoiled = 0;
  for (const { detail } of [...stepsIn('grant', trace), ...stepsIn('write', trace)].sort((a, b) => a.id - b.id)) {
    if (!('accepted' in detail)) {
      holder = detail.client;
      isOvertaken = false;
    } else if (detail.accepted) isOvertaken = detail.client !== holder;
    else if (isOvertaken && detail.client === holder) spoiled += 1;
  }
  return spoiled;
}

export function waitsFor(who: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const stores = storesOf(scenario.processes);
  const resource = resourceOf(scenario.processes);
  const store = stateIn(storeMachine, world, stores[0]);
  const owner = store?.part === 'store' ? store.holder : currentGrant(trace)?.detail.client;
  const majority = say`${Math.floor(stores.length / 2) + 1} of its ${stores.length} members`;
  const reached = inReach(world, who, stores);
  if (who === resource) return undefined;
  if (stores.includes(who)) {
    if (2 * reached.length <= stores.length)
      return { text: say`To grant or renew a lease, the store needs ${majority}.`, needs: stores };
    const end = clientsJudge(scenario) ? ' or taken over' : ' or expires';
    return owner
      ? {
          text: say`The store keeps the lease for ${owner} until it is released${leasesExpire(world) ? end : ''}.`,
          needs: [owner],
        }
      : undefined;
  }
  const hasToken = tokenOf(world, who) > 0;
  if (hasToken && inReach(world, who, [resource]).length === 0)
    return { text: say`${who} has a token, but needs ${resource} to write.`, needs: [resource] };
  const via = reached.find((id) => 2 * inReach(world, id, stores).length > stores.length);
  if (via === undefined) {
    if (owner === who && !leasesExpire(world))
      return { text: say`The lease of ${who} never expires, so nobody else gets it.`, needs: stores };
    const text = say`${who} needs the store to ${hasToken ? 'renew' : 'get'} the lease`;
    return reached[0] === undefined
      ? { text: say`${text}.`, needs: stores }
      : { text: say`${text}, and the store needs ${majority}.`, needs: stores, via: reached[0] };
  }
  const tooShort = tellShortLease(who, world, trace);
  if (tooShort) return { text: tooShort, assumes: [leaseEnd, stillValid], plain: say`${who} has not written.` };
  const refusal = tellRefusal(who, trace);
  if (refusal && (hasToken || owner === who)) return { text: refusal };
  if (hasToken) return undefined;
  const grantee = lastStep('grant', trace)?.detail.client;
  const subject = grantee && tokenOf(world, grantee) === 0 ? say`The last grant was for ${grantee}, which` : who;
  const idle = { assumes: [leaseEnd, stillValid], plain: say`${subject} has no lease that it takes to be valid.` };
  return owner && owner !== who
    ? { ...idle, text: say`${who} waits for the lease, which the store keeps for ${owner}.`, needs: [owner], via }
    : { ...idle, text: say`${who} waits for a grant of the lease.`, needs: [resource] };
}

/** Leases were granted, but each ended before its first update or renewal was due. */
function tellShortLease(who: ProcessId, world: World, trace: Trace): Words | undefined {
  const options = stateIn(holderMachine, world, who)?.options;
  if (!options || options.ttl > Math.min(options.interval, options.renewEvery)) return undefined;
  if (trace.steps('grant').length < 2 || trace.steps('read').length > 0) return undefined;
  return say`A lease of ${exactLength(options.ttl)} expires before the holder’s first update, which is due after ${exactLength(options.interval)}.`;
}

/** The resource's latest word to the client, if it has refused the newest token. */
function tellRefusal(who: ProcessId, trace: Trace): Words | undefined {
  const [last] = (['read', 'write'] as const)
    .flatMap((name) => lastStep(name, trace, ({ detail }) => detail.client === who) ?? [])
    .sort((a, b) => b.id - a.id);
  if (last === undefined || last.detail.accepted) return undefined;
  const forged = lastStep('write', trace.prefix(last.id), ({ detail }) => detail.accepted)?.detail;
  if (forged && forged.token > last.detail.token && isForged(forged, trace))
    return say`${last.process} has accepted the forged token ${forged.token}, so it refuses the lower token ${last.detail.token} of ${who}.`;
  const grant = currentGrant(trace.prefix(last.id))?.detail;
  const isHolder = grant?.client === who && grant.token === last.detail.token;
  return isHolder ? say`${last.process} refused the last request of ${who}, although ${who} had the lease.` : undefined;
}
