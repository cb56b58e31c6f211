/** The sentences of the store: it grants, renews, denies and ends the lease. */

import { say, type Words } from '#say';
import { beforeStop, hasJustResumed } from '../../common/recent-history.ts';
import type { AtStep, EventId, MessageQuery, Telling, Trace } from '../../toolkit.ts';
import { isCut, joined, roundedLength, secondsText, tellObstacles, whySilent } from '../../toolkit.ts';
import { resourceOf } from '../algorithm/cast.ts';
import { leaseEnd, stillValid } from '../algorithm/holder.ts';
import { type LeaseStep, lastReceived, lastStep } from '../algorithm/messages.ts';
import { clientsJudge } from '../algorithm/options.ts';
import { mayGrant, mayRelease, mayRenew, nextToken } from '../algorithm/store.ts';
import { currentGrant, forgottenBy, lastExtension, leasesExpire, tokenOf, ttlAt } from './owner.ts';

export const NO_MESSAGES = { chain: 0, effects: false };

/** A client's request to the store, and the answer of this step. */
function exchange(request: string, answer: string, { who, event, detail }: AtStep<LeaseStep>): readonly MessageQuery[] {
  const client = detail.client ?? [];
  return [
    { type: request, from: client, to: who },
    { type: answer, from: who, to: client, since: event.at },
  ];
}

function forHowLong({ detail, world }: AtStep<LeaseStep>): Words {
  return leasesExpire(world()) ? say` for ${secondsText(detail.ttl)}` : '';
}

/** Renewals and denials are the subject of leases, and the background of fencing. */
function isAboutLeases({ scenario }: AtStep<LeaseStep>): boolean {
  return scenario.protocol === 'lease' && scenario.faults.length === 0;
}

export function ofGrant(at: AtStep<LeaseStep>): Telling {
  const { who, event, scenario, past, world } = at;
  const { client, token } = at.detail;
  const settled = say`grants the lease to ${client}`;
  const also = exchange('Acquire', 'Grant', at);
  const focus = { ...NO_MESSAGES, also, settled: { type: 'Grant' } };
  const grant: Telling = {
    text: say`${who} <settled>${settled}</settled>${forHowLong(at)}, with token ${token}: the number of this grant.`,
    plain: say`${who} ${settled}${forHowLong(at)}, with token ${token}.`,
    assumes: [nextToken, mayRelease],
    title: `${client} gets token ${token}`,
    weight: 'key',
    focus,
  };
  const previous = lastStep('grant', past, ({ id }) => id < event.id);
  const former = previous?.detail.client;
  if (!former) return grant;
  if (token <= previous.detail.token && forgottenBy(who, previous.at, world(), { scenario, trace: past })) {
    const now = say`gave token ${previous.detail.token} to ${former}`;
    const fault = say`gives token ${token} to ${client}`;
    return {
      ...grant,
      text: say`${who} <now>${now}</now>, but forgot that in a crash. Now it <fault>${fault}</fault>, so ${resourceOf(scenario.processes)} cannot tell which lease is newer.`,
      rule: nextToken,
      weight: 'harm',
      focus: { ...NO_MESSAGES, also: [{ type: 'Grant', to: former, until: previous.at }, ...also], fault: also[1] },
    };
  }
  if (former === client) return grant;
  if (past.steps('release', previous.id).length > 0) {
    const text = say`<now>${former} has released the lease</now>, so ${who} need not wait for it to expire. It <settled>${settled}</settled>, with token ${token}.`;
    return {
      ...grant,
      text,
      focus: { ...focus, also: [{ type: 'Release', from: former }, ...also] },
    };
  }
  const [expiry] = past.steps('expire', previous.id);
  if (expiry === undefined) return grant;
  const held = past.prefix(expiry);
  const silence = whySilent({ ...at, past: held, event: past.seen(expiry) }, [former], 'message');
  const obstacle = silence?.why ?? tellObstacles(world(), undefined, [former]);
  const isSameStore = previous.process === who;
  const fault = say`the lease of ${former} expired`;
  const store = isSameStore ? 'The store' : 'The new leader';
  const isDenied = lastStep('deny', held, ({ id, detail }) => id > previous.id && detail.client === client);
  const text = isDenied
    ? say`${store} waited until <fault>${fault}</fault>. Now it <settled>${settled}</settled>, with token ${token}.`
    : say`${store} <settled>${settled}</settled>, with token ${token}: <fault>${fault}</fault> earlier.`;
  const missing = obstacle && isSameStore ? { type: 'Renew', from: former, words: 'no renewal' } : undefined;
  return {
    ...grant,
    text: joined([obstacle, text]),
    focus: { ...focus, key: 'Grant', missing },
  };
}

/** A new leader also applies the old renewals in its log. */
function isAskedFor(past: Trace, renewal: EventId): boolean {
  const store = past.lanes[past.lane(renewal)];
  const elected = lastStep('role', past, ({ id, process }) => id < renewal && process === store);
  if (elected === undefined) return true;
  const asked = lastReceived('Renew', past, ({ at, to }) => at <= past.at(renewal) && to === store);
  return asked !== undefined && asked.at >= elected.at;
}

export function ofRenewal(at: AtStep<LeaseStep>): Telling | undefined {
  const { who, event, past, world } = at;
  const { client, token } = at.detail;
  if (!isAskedFor(past, event.id)) return undefined;
  const earlier = beforeStop(past, client ?? '');
  const now = earlier ? say`asked to renew its lease` : 'renews its lease';
  const focus = { ...NO_MESSAGES, also: exchange('Renew', 'Renewed', at), key: 'Renew' };
  const previous = lastStep('renew', past, ({ id }) => id < event.id && isAskedFor(past, id));
  if (!earlier && previous?.detail.token === token && previous.process !== who) {
    const text = joined([
      tellObstacles(world(), who, [previous.process]),
      say`<settled>${who} now leads the store</settled> and has a copy of the lease. So ${client} <now>${now}</now> there, and keeps it.`,
    ]);
    return { text, title: 'The lease survives', assumes: [mayRenew], weight: 'key', focus };
  }
  const text = clientsJudge(at.scenario)
    ? say`${client} <now>${now}</now>${earlier}, which gives the record a new version.`
    : say`${client} <now>${now}</now>${earlier || ' in time'}, and the store extends it${forHowLong(at)}.`;
  return {
    text,
    title: `${client} renews`,
    assumes: [mayRenew],
    weight: isAboutLeases(at) ? 'turn' : 'detail',
    focus,
  };
}

export function ofDenial(at: AtStep<LeaseStep>): Telling | undefined {
  const { who, event, past, world } = at;
  const { client, token, ttl } = at.detail;
  const focus = { chain: 1 };
  if (past.word(past.cause(event.id)) === 'Renew')
    return {
      text: say`${who} refuses to renew: it no longer has a lease for ${client} with token ${token}.`,
      plain: say`${who} refuses to renew the lease of ${client}.`,
      title: 'The renewal is denied',
      rule: mayRenew,
      weight: tokenOf(world(), client ?? '') === token ? 'key' : 'detail',
      focus,
    };
  const grant = currentGrant(past);
  const holder = grant?.detail.client;
  if (!holder || holder === client) return undefined;
  if (isAboutLeases(at)) return ofUsualDenial(at, holder, grant.at);
  const status = world().processes.find(({ id }) => id === holder)?.status;
  const now = say`${client} is denied`;
  const denial = {
    title: `${client} must wait`,
    why: say`The store still keeps the lease for ${holder}.`,
    rule: mayGrant,
    focus,
  };
  if (status === 'up') {
    const role = lastStep('role', past, ({ process }) => process === holder);
    const text = say`<now>${now}</now>. ${holder} no longer uses the lease, but the store still keeps it for ${holder}.`;
    return role?.detail.role === 'waiting' && role.id > grant.id ? { ...denial, text } : undefined;
  }
  if (status === 'crashed' && event.at - lastExtension(past) > ttl && !leasesExpire(world())) {
    // Behind a cut, the holder could not release the lease without its crash either.
    if (isCut(world(), holder, who))
      return {
        ...denial,
        text: say`<now>${now}</now>. This lease never expires, so the store still keeps it for ${holder}, whose link to the store is cut.`,
      };
    return {
      text: say`<fault>${holder} has crashed with the lease</fault>, and cannot release it. This lease never expires, so <now>${now}</now> and nobody may write.`,
      title: 'The lease is stuck',
      weight: 'harm',
      focus: { ...focus, key: 'Deny', missing: { type: 'Release', from: holder, words: 'no release' } },
    };
  }
  const text = say`<now>${now}</now>. ${holder} is ${status === 'crashed' ? 'down' : status}, but the store still keeps the lease for it.`;
  return { ...denial, text, weight: status === 'crashed' ? 'turn' : 'detail' };
}

function ofUsualDenial(at: AtStep<LeaseStep>, holder: string, since: number): Telling {
  const { client } = at.detail;
  const ttl = ttlAt(at.world(), holder);
  const hasRenewed = lastExtension(at.past) > since;
  const settled = say`${holder} ${hasRenewed ? say`has renewed in time` : 'holds the lease'}`;
  const now = say`${client} is denied`;
  const limit = leasesExpire(at.world()) && say`A lease expires after ${secondsText(ttl)} unless it is renewed.`;
  const types = ['Grant', 'Renew', 'Write'];
  const held: MessageQuery = { type: types, since, where: (_, from, to) => from === holder || to === holder };
  const also = [...types.map((type) => ({ ...held, type })), ...exchange('Acquire', 'Deny', at)];
  return {
    text: joined([limit, say`<settled>${settled}</settled>, so only it may write, and <now>${now}</now>.`]),
    plain: say`The store keeps the lease for ${holder}, and ${now}.`,
    assumes: [leaseEnd, stillValid],
    title: `${client} ${hasRenewed ? 'still waits' : 'is denied'}`,
    why: say`${settled}.`,
    rule: mayGrant,
    weight: hasRenewed ? 'key' : 'turn',
    focus: { ...NO_MESSAGES, also, settled: held, key: 'Deny' },
  };
}

export function ofExpiry({ who, event, past, detail: { client, ttl } }: AtStep<LeaseStep>): Telling {
  const expiry = { title: 'The lease expires', weight: 'key', focus: NO_MESSAGES } as const;
  const age = event.at - lastExtension(past);
  const asked = lastReceived('Renew', past, ({ from, to }) => from === client && to === who);
  if (age < ttl || (asked && event.at - asked.at < ttl) || hasJustResumed(past, who))
    return {
      ...expiry,
      text: say`${who} ends the lease of ${client}, ${roundedLength(age)} after it was last granted or renewed.`,
    };
  return {
    ...expiry,
    text: say`<fault>No renewal</fault> has come from ${client} for ${secondsText(ttl)}, so ${who} <now>ends its lease</now>.`,
    focus: { ...NO_MESSAGES, missing: { type: 'Renew', from: client ?? [], words: 'no renewal' } },
  };
}
