/** The sentence of the moment: who gets the lease, who loses it, and who does not know. */

import { joined, listOf, secondsText } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  type Scenario,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import type { Decided } from '../../../core/sim/protocol/telling.ts';
import { beforeStop, isCausedByTimer } from '../../common/past-events.ts';
import { partOf } from '../algorithm/cast.ts';
import { stepOf, stepsIn } from '../algorithm/messages.ts';
import { mayGrant, mayRenew } from '../algorithm/store.ts';
import { currentGrant, tokenOf } from './owner.ts';
import { exchange, lengthOf, ofCheck, ofGrant, type Step } from './tell-grant.ts';
import { ofAccepted, ofRefusal } from './tell-resource.ts';
import {
  afterPause,
  NO_MESSAGES,
  ofCrash,
  ofExpiry,
  ofOwnExpiry,
  ofPause,
  ofResourceTimeout,
  ofStoreTimeout,
} from './tell-trouble.ts';

export function tell(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  past: Trace,
  decided: Decided,
): Telling | undefined {
  const { process } = event;
  if (process === undefined) return undefined;
  switch (event.kind) {
    case 'step':
      return ofStep(event, world, scenario, past, decided);
    case 'timer':
      if (event.timer === 'requestTimeout') return ofResourceTimeout(process, world(), scenario);
      return event.timer === 'validity' && tokenOf(world(), process) === 0
        ? afterPause(process, past, ofOwnExpiry(process, world()))
        : undefined;
    case 'send':
      return isCausedByTimer(past, event.id, 'requestTimeout')
        ? ofStoreTimeout(process, event.type === 'Renew', world(), scenario)
        : undefined;
    case 'crash':
      return ofCrash(process, world(), past);
    case 'pause':
      return ofPause(process, world(), past);
    default:
      return undefined;
  }
}

function ofStep(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  past: Trace,
  decided: Decided,
): Telling | undefined {
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { name, at, process, detail } = step;
  // Renewals and denials are the subject of leases, and the background of fencing.
  const isAboutLeases = scenario.protocol === 'lease' && scenario.faults.length === 0;
  switch (name) {
    case 'role':
      if (at === 0) return ofStart(scenario);
      if (detail.role !== 'leader') return undefined;
      return {
        text: `${process} is elected leader of the store. A lease that is in its log stays with its holder.`,
        title: `${process} leads`,
        weight: 'key',
        focus: NO_MESSAGES,
      };
    case 'grant':
      return ofGrant(step, world, scenario, past);
    case 'renew':
      return ofRenewal(step, isAboutLeases, world, scenario, past);
    case 'deny':
      return isAboutLeases
        ? ofDenial(step, past, !scenario.flaws.includes('never-expire'))
        : ofOddDenial(step, world(), scenario, past);
    case 'release':
      return {
        text: `${detail.client} gives the lease back, so it is free again.`,
        title: `${detail.client} releases`,
        phrases: { now: 'gives the lease back' },
        focus: { chain: 1 },
      };
    case 'expire':
      return ofExpiry(process, detail.client ?? '', detail.ttl, world(), past);
    case 'check':
      return ofCheck(step, world, scenario, past);
    case 'read':
    case 'write':
      return detail.accepted ? ofAccepted(step, past) : ofRefusal(step, decided, past);
    default:
      return undefined;
  }
}

function ofRenewal(step: Step<'renew'>, isTurn: boolean, world: () => World, scenario: Scenario, past: Trace): Telling {
  const { id, process, detail } = step;
  const earlier = beforeStop(past, detail.client ?? '');
  const now = earlier ? 'asked to renew its lease' : 'renews its lease';
  const focus = { ...NO_MESSAGES, also: exchange('Renew', 'Renewed', step), key: 'Renew' };
  const previous = stepsIn('renew', past, { latest: 2 }).find((one) => one.id < id);
  if (!earlier && previous?.detail.token === detail.token && previous.process !== process) {
    const settled = `${process} now leads the store`;
    return {
      text: joined([
        tellObstacles(world(), process, [previous.process]),
        `${settled} and has a copy of the lease. So ${detail.client} ${now} there, and keeps it.`,
      ]),
      title: 'The lease survives',
      weight: 'key',
      phrases: { now, settled },
      focus,
    };
  }
  return {
    text: `${detail.client} ${now}${earlier || ' in time'}, and the store extends it${lengthOf(detail.ttl, scenario)}.`,
    title: `${detail.client} renews`,
    weight: isTurn ? 'turn' : 'detail',
    phrases: { now },
    focus,
  };
}

function ofStart({ processes, flaws }: Scenario): Telling {
  const holders = processes.filter((id) => partOf(id) === 'holder');
  const who = holders.length > 4 ? `${holders.length} clients` : listOf(holders);
  const text = `${who} ${holders.length === 1 ? 'wants' : 'want'} to write. A writer must hold the lease, which ${flaws.includes('never-expire') ? 'never expires in this run' : 'is a lock with a time limit'}.`;
  return { text, title: 'Who may write?', focus: NO_MESSAGES };
}

function ofDenial(step: Step<'deny'>, past: Trace, expires: boolean): Telling | undefined {
  const grant = currentGrant(past);
  const [renewal] = stepsIn('renew', past, { latest: 1 });
  const holder = grant?.detail.client;
  if (grant === undefined || holder == null || holder === step.detail.client) return undefined;
  const hasRenewed = renewal !== undefined && renewal.id > grant.id;
  const settled = `${holder} ${hasRenewed ? 'has renewed in time' : 'holds the lease'}`;
  const now = `${step.detail.client} is denied`;
  const rule = expires
    ? `A lease expires after ${secondsText(grant.detail.ttl)} unless it is renewed.`
    : 'This lease never expires.';
  const held: MessageQuery = {
    type: ['Grant', 'Renew', 'Write'],
    since: grant.at,
    where: (_, from, to) => from === holder || to === holder,
  };
  return {
    text: `${rule} ${settled}, so only it may write, and ${now}.`,
    title: `${step.detail.client} ${hasRenewed ? 'still waits' : 'is denied'}`,
    rule: mayGrant,
    weight: hasRenewed ? 'key' : 'turn',
    phrases: { settled, now },
    focus: {
      ...NO_MESSAGES,
      also: [...[held.type].flat().map((type) => ({ ...held, type })), ...exchange('Acquire', 'Deny', step)],
      settled: held,
      key: 'Deny',
    },
  };
}

/** A denial that shows a fault: the asker has lost the lease, or its holder cannot use it. */
function ofOddDenial(
  { id, process, detail }: Step<'deny'>,
  world: World,
  { flaws }: Scenario,
  past: Trace,
): Telling | undefined {
  const focus = { chain: 1 };
  if (past.word(past.cause(id)) === 'Renew')
    return {
      text: `${process} refuses to renew: it no longer has a lease for ${detail.client} with token ${detail.token}.`,
      title: 'The renewal is denied',
      rule: mayRenew,
      weight: tokenOf(world, detail.client ?? '') === detail.token ? 'key' : 'detail',
      focus,
    };
  const holder = currentGrant(past)?.detail.client;
  const status = world.processes.find((one) => one.id === holder)?.status;
  if (holder == null || holder === detail.client) return undefined;
  const now = `${detail.client} is denied`;
  if (status === 'up') {
    const [role] = stepsIn('role', past, { process: holder, latest: 1 });
    const hasGivenUp = role?.detail.role === 'waiting' && role.id > (currentGrant(past)?.id ?? 0);
    const text = `${now}. ${holder} no longer uses the lease, but the store still keeps it for ${holder}.`;
    return hasGivenUp
      ? { text, title: `${detail.client} must wait`, rule: mayGrant, phrases: { now }, focus }
      : undefined;
  }
  const [renewal = currentGrant(past)] = stepsIn('renew', past, { latest: 1 });
  const isOverdue = world.at - (renewal?.at ?? 0) > detail.ttl;
  if (status === 'crashed' && isOverdue && flaws.includes('never-expire')) {
    const fault = `${holder} has crashed with the lease`;
    return {
      text: `${fault}, and cannot release it. This lease never expires, so ${now} and nobody may write.`,
      title: 'The lease is stuck',
      weight: 'harm',
      phrases: { fault, now },
      focus: { ...focus, key: 'Deny', missing: { type: 'Release', from: holder, words: 'no release' } },
    };
  }
  return {
    text: `${now}. ${holder} is ${status === 'crashed' ? 'down' : status}, but the store still keeps the lease for it.`,
    title: `${detail.client} must wait`,
    rule: mayGrant,
    weight: status === 'crashed' ? 'turn' : 'detail',
    focus,
  };
}
