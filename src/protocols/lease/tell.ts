/** The sentence of the moment: who gets the lease, who loses it, and who does not know. */

import { listOf, secondsText } from '../../core/base/words.ts';
import type { MessageQuery, Scenario, StepsOf, Telling, Trace, TraceEvent, World } from '../../core/sim/define.ts';
import { beforeStop, isCausedByTimer } from '../common/past-events.ts';

import { partOf } from './cast.ts';
import { stepOf, type steps, stepsIn } from './messages.ts';
import { currentGrant, tokenOf } from './owner.ts';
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

type Step<Name> = Extract<StepsOf<typeof steps>, { name: Name }>;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const { process } = event;
  if (process === undefined) return undefined;
  switch (event.kind) {
    case 'step':
      return ofStep(event, world, scenario, past);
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

function ofStep(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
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
    case 'grant': {
      const settled = `grants the lease to ${detail.client}`;
      return {
        text: `${process} ${settled}${lengthOf(detail.ttl, scenario)}, with token ${detail.token}: the number of this grant.`,
        title: `${detail.client} gets token ${detail.token}`,
        weight: 'key',
        phrases: { settled },
        focus: { chain: 0, effects: false, also: exchange('Acquire', 'Grant', step), settled: { type: 'Grant' } },
      };
    }
    case 'renew': {
      const earlier = beforeStop(past, detail.client ?? '');
      const now = earlier ? 'asked to renew its lease' : 'renews its lease';
      return {
        text: `${detail.client} ${now}${earlier || ' in time'}, and the store extends it${lengthOf(detail.ttl, scenario)}.`,
        title: `${detail.client} renews`,
        weight: isAboutLeases ? 'turn' : 'detail',
        phrases: { now },
        focus: { ...NO_MESSAGES, also: exchange('Renew', 'Renewed', step), key: 'Renew' },
      };
    }
    case 'deny':
      return isAboutLeases
        ? ofDenial(step, past, !scenario.flaws.includes('never-expire'))
        : ofOddDenial(step, world(), past);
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
      if (detail.valid) return undefined;
      return afterPause(process, past, {
        text: `${process} looks at its clock: its lease is over, so it does not write.`,
        title: `${process} does not write`,
        weight: 'key',
        focus: NO_MESSAGES,
      });
    case 'read':
    case 'write':
      return detail.accepted ? ofAccepted(step, past) : ofRefusal(step, world(), past);
    default:
      return undefined;
  }
}

function lengthOf(ttl: number, { flaws }: Scenario): string {
  return flaws.includes('never-expire') ? '' : ` for ${secondsText(ttl)}`;
}

/** A client's request to the store, and the answer of this step. */
function exchange(
  request: string,
  answer: string,
  { at, process, detail }: Step<'grant' | 'renew' | 'deny'>,
): readonly MessageQuery[] {
  const client = detail.client ?? [];
  return [
    { type: request, from: client, to: process },
    { type: answer, from: process, to: client, since: at },
  ];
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
function ofOddDenial({ id, process, detail }: Step<'deny'>, world: World, past: Trace): Telling | undefined {
  const focus = { chain: 1 };
  if (past.word(past.cause(id)) === 'Renew')
    return {
      text: `${process} refuses to renew: it no longer has a lease for ${detail.client} with token ${detail.token}.`,
      title: 'The renewal is denied',
      weight: tokenOf(world, detail.client ?? '') === detail.token ? 'key' : 'detail',
      focus,
    };
  const holder = currentGrant(past)?.detail.client;
  const status = world.processes.find((one) => one.id === holder)?.status;
  if (status === undefined || status === 'up' || holder === detail.client) return undefined;
  return {
    text: `${detail.client} is denied. ${holder} is ${status === 'crashed' ? 'down' : status}, but the store still keeps the lease for it.`,
    title: `${detail.client} must wait`,
    weight: status === 'crashed' ? 'turn' : 'detail',
    focus,
  };
}
