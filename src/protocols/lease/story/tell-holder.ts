/** The sentences of a client: its timeouts, and its own judgement of its lease. */

import { say, type Words } from '#say';
import { hasJustResumed, isCausedByTimer } from '../../common/recent-history.ts';
import type { AtEvent, AtStep, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { joined, lengthText, optionsGiven, tellObstacles, whyUnanswered } from '../../toolkit.ts';
import { resourceOf, storesOf } from '../algorithm/cast.ts';
import { leaseEnd, stillValid, usesMonotonicClock } from '../algorithm/holder.ts';
import { type Forgery, lastStep } from '../algorithm/messages.ts';
import { clientsJudge } from '../algorithm/options.ts';
import { maySwap } from '../algorithm/record-store.ts';
import { mayGrant, mayRelease } from '../algorithm/store.ts';
import { mayTakeOver } from '../algorithm/takeover.ts';
import { shownToken } from '../algorithm/update.ts';
import { forgottenBy, isForged, ttlAt, writeUnderWay } from './owner.ts';
import { NO_MESSAGES } from './tell-store.ts';

/** The rules by which a client knows when its lease ends. */
const TIMING = [usesMonotonicClock, leaseEnd, stillValid];

export function ofCheck(at: AtStep<{ readonly valid: boolean }>): Telling | undefined {
  const { who, event, detail, scenario, past, world } = at;
  const grant = lastStep('grant', past);
  const owner = grant?.detail.client ?? who;
  const newer = { type: 'Grant', to: owner };
  const focus = { ...NO_MESSAGES, also: [{ type: 'Grant', to: who }, newer], settled: newer };
  if (!detail.valid) {
    const fault = say`it does not write`;
    const settled = owner === who ? undefined : say`The lease has gone to ${owner}`;
    const missing = {
      type: 'Write',
      from: who,
      to: resourceOf(scenario.processes),
      since: event.at,
      words: 'no write',
    };
    return afterPause(at, {
      text: joined([
        say`${who} looks at its clock: ${tellEnd(at)}, so <fault>${fault}</fault>.`,
        settled && say`<settled>${settled}</settled>.`,
      ]),
      plain: say`${who} takes its lease to be over, so ${fault}.`,
      assumes: TIMING,
      title: `${who} does not write`,
      why: say`By its own clock, ${tellEnd(at)}.`,
      rule: stillValid,
      weight: 'key',
      focus: { ...focus, missing },
    });
  }
  if (grant === undefined || owner === who) return undefined;
  const store = grant.process;
  const heldSince = lastStep('role', past, ({ process }) => process === who)?.at ?? event.at;
  const forgotten = forgottenBy(store, heldSince, world(), { scenario, trace: past });
  const isForgotten = forgotten !== undefined && forgotten !== 'its last token';
  const cause = isForgotten
    ? say`${store} forgot the lease of ${who} in a crash.`
    : (tellLengths(at, owner) ?? tellClock(at));
  const fault = say`${who} still believes that it holds the lease`;
  const settled = say`has granted it to ${owner}`;
  const isCutOff = tellObstacles(world(), who, [store]) !== '';
  const missing = isCutOff ? { type: 'Renew', from: who, to: store, words: 'no renewal' } : undefined;
  const plain = say`<fault>${fault}</fault>, but ${store} <settled>${settled}</settled>.`;
  return {
    text: joined([cause, plain]),
    plain,
    assumes: [leaseEnd, stillValid, mayGrant, mayRelease, maySwap, mayTakeOver],
    despite: [usesMonotonicClock],
    title: 'A false holder',
    rule: stillValid,
    weight: 'harm',
    focus: { ...focus, missing, key: 'Fetch', effects: true, fault: { type: ['Fetch', 'Write'], from: who } },
  };
}

/** A holder stops one safety margin before the end. */
function tellEnd({ who, scenario, decided }: Occasion): Words {
  const margin = Number(optionsGiven(scenario, who).margin ?? 0);
  const { now = 0, validUntil = 0 } = decided(stillValid)?.facts ?? {};
  return now >= validUntil && now < validUntil + margin
    ? say`its lease ends within its safety margin of ${lengthText(margin)}`
    : say`its lease is over`;
}

/** Where the clients judge expiry, each does so by its own time to live. */
function tellLengths({ who, scenario, world }: Occasion, owner: ProcessId | null | undefined): Words | undefined {
  if (!owner || !clientsJudge(scenario)) return undefined;
  const own = ttlAt(world(), who);
  const other = ttlAt(world(), owner);
  return other < own
    ? say`${who} counts ${lengthText(own)} for a lease, and ${owner} only ${lengthText(other)}.`
    : undefined;
}

function tellClock({ who, event: { at }, world, decided }: Occasion): Words | undefined {
  const { drift = 0, reading = at } = world().processes.find(({ id }) => id === who)?.clock ?? {};
  if (drift < 0) return say`The clock of ${who} runs ${-drift / 10_000} % slow.`;
  const isMisled = reading < at && decided(usesMonotonicClock)?.departs;
  return isMisled ? say`The clock of ${who} is ${lengthText(at - reading)} behind.` : undefined;
}

export function ofOwnExpiry(at: AtEvent<'timer'>): Telling | undefined {
  const { who, event, world, decided } = at;
  if (event.timer !== 'validity' || decided(stillValid)?.result !== false) return undefined;
  const write = writeUnderWay(world(), who);
  if (write && isForged({ client: who, token: write.token }, at.past)) return undefined;
  const expiry = {
    rule: stillValid,
    assumes: TIMING,
    plain: say`${who} takes its lease to be over, and stops writing.`,
  };
  if (write === undefined) {
    const text = say`${who} sees on its own clock that ${tellEnd(at)}. It stops writing.`;
    const why = say`By its own clock, ${tellEnd(at)}.`;
    return afterPause(at, { ...expiry, text, why, title: `${who} stops`, focus: NO_MESSAGES });
  }
  const text = say`${who} notices too late that ${tellEnd(at)}: <now>its write with token ${write.token} is already under way</now>.`;
  const focus = { ...NO_MESSAGES, also: [{ type: 'Write', from: who }] };
  return afterPause(at, { ...expiry, text, title: 'A late write', weight: 'key', focus });
}

export function ofForgery(at: AtStep<Forgery>): Telling {
  const { who, detail } = at;
  return afterPause(at, {
    text: say`${who} lies. It was granted token ${detail.token}, but <fault>forges token ${detail.forged}</fault> for its write.`,
    title: `${who} forges a token`,
    rule: shownToken,
    despite: [shownToken],
    weight: 'key',
    focus: { chain: 0, fault: { type: 'Write', from: who } },
  });
}

/** Tells the end of a pause within the sentence of the same instant. */
function afterPause({ who, past }: Occasion, telling: Telling): Telling {
  if (!hasJustResumed(past, who)) return telling;
  const text = say`After its pause, ${telling.text}`;
  const plain = telling.plain && say`After its pause, ${telling.plain}`;
  return { ...telling, text, plain, covers: (fault) => fault.kind === 'pause' && fault.process === who };
}

export function ofStoreTimeout(at: AtEvent<'send'>): Telling | undefined {
  const { who, event, past, scenario } = at;
  if (!isCausedByTimer(past, event.id, 'requestTimeout')) return undefined;
  const stores = storesOf(scenario.processes);
  const isRenewal = event.type === 'Renew';
  const reason = whyUnanswered(at, { peers: stores });
  return {
    text: joined([
      say`The request of ${who} to ${isRenewal ? 'renew' : 'get'} the lease times out, so it asks again.`,
      reason?.why,
    ]),
    ...reason,
    title: isRenewal ? 'A renewal times out' : 'A request times out',
    weight: isRenewal && stores.length === 1 ? 'turn' : 'detail',
    focus: { chain: 0 },
  };
}

/** The timeouts for the store and for the resource have one name. The timer that began the request tells them apart. */
export function ofResourceTimeout(at: AtEvent<'timer'>): Telling | undefined {
  const { who, event, past, scenario } = at;
  if (event.timer !== 'requestTimeout') return undefined;
  const isRead = isCausedByTimer(past, event.id, 'interval');
  if (!isRead && !isCausedByTimer(past, event.id, 'work')) return undefined;
  const text = isRead
    ? say`The read of ${who} times out, so it skips this update.`
    : say`The write of ${who} times out. It does not know whether the write was made.`;
  const reason = whyUnanswered(at, { peers: [resourceOf(scenario.processes)] });
  return {
    ...reason,
    text: joined([text, reason?.why]),
    title: `A ${isRead ? 'read' : 'write'} times out`,
    focus: NO_MESSAGES,
  };
}
