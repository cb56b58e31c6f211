/** The practice questions that leases and fencing share. */

import { msText } from '../../core/base/words.ts';
import { decision, type QuestionKind, type Setting } from '../../core/questions/practice.ts';
import type { Of } from '../../protocols/lease/algorithm/messages.ts';
import { isCurrentToken, isCurrentVersion, type ResourceContext } from '../../protocols/lease/algorithm/resource.ts';
import { mayGrant, mayRenew, type StoreContext } from '../../protocols/lease/algorithm/store.ts';
import { leaseSettings } from '../../protocols/lease/lease-practice.ts';

/** Short leases and holders that are nearly always at work, so that many writes come late. */
function lateWrites(protocol: string, check: ResourceContext['check']): readonly Setting[] {
  return [0, 12, 32].map((token) => ({
    text: `${protocol} processes=K1,S1,S2,R1 duration=3s
      network delay=5..30ms
      set ttl=300ms renewEvery=150ms retry=40..120ms interval=20ms work=80ms check=${check}
      initial K1 token=${token}`,
    faults: ['pause'],
  }));
}

function isNear(deadline: number, now: number, ttl: number): boolean {
  return deadline !== now && Math.abs(deadline - now) < ttl / 2;
}

export function grantQuestion(protocol: string): QuestionKind {
  return decision<StoreContext, Of<'Acquire'>>({
    id: 'grant',
    title: 'Granting the lease',
    settings: leaseSettings(protocol),
    on: 'Acquire',
    rules: [mayGrant],
    asks: (store) => `The sender does not hold the lease, and nobody has released it. Does the ${store} grant it now?`,
    why: ({ before: { deadline }, event }) =>
      event.reading.monotonic > deadline
        ? `The last lease ended at ${msText(deadline)}, so it has no holder any more.`
        : `The last lease lasts until ${msText(deadline)}. Up to then its holder may be at work, even if it is silent.`,
    where: ({ before: { token, deadline, options }, facts, event }) =>
      token > 0 &&
      deadline > options.ttl &&
      facts.holder !== facts.client &&
      isNear(deadline, event.reading.monotonic, options.ttl),
    knows: ({ before: { deadline, options }, event }) => ({
      'last granted or renewed at': msText(deadline - options.ttl),
      'time to live': msText(options.ttl),
      'clock now': msText(event.reading.monotonic),
    }),
  });
}

export function renewQuestion(protocol: string): QuestionKind {
  return decision<StoreContext, Of<'Renew'>>({
    id: 'renew',
    title: 'Renewing',
    settings: leaseSettings(protocol),
    on: 'Renew',
    rules: [mayRenew],
    asks: (store) => `Does the ${store} renew the lease?`,
    why: {
      yes: 'The request is from the holder, and names the running lease.',
      no: 'The request names a lease that has ended. It must not extend another one, or bring the old one back.',
    },
    where: ({ before, facts }) => before.holder === facts.holder,
    knows: ({ before }) => ({ 'running lease': before.holder, 'last token': before.token }),
    carries: ({ event }) => ({ token: event.payload.token }),
  });
}

export function tokenQuestion(protocol: string): QuestionKind {
  return decision<ResourceContext, Of<'Write'>>({
    id: 'check-token',
    title: 'Checking a token',
    settings: lateWrites(protocol, 'token'),
    on: 'Write',
    rules: [isCurrentToken],
    asks: (resource) => `The ${resource} checks fencing tokens. Does it accept this write?`,
    why: {
      yes: 'It has seen no later lease. The holder may write many times with the same token.',
      no: 'The higher token shows that a later lease has been granted, so this write is late.',
    },
    // The order within one lease is not asked for.
    where: ({ before, event: { payload } }) => payload.token !== before.token || payload.number >= before.number,
    knows: ({ before }) => ({ 'highest token seen': before.token }),
    carries: ({ event }) => ({ token: event.payload.token }),
  });
}

export function versionQuestion(protocol: string): QuestionKind {
  return decision<ResourceContext, Of<'Write'>>({
    id: 'check-version',
    title: 'Checking a version',
    settings: lateWrites(protocol, 'version'),
    on: 'Write',
    rules: [isCurrentVersion],
    asks: (resource) => `The ${resource} checks versions, not tokens. Does it accept this write?`,
    why: {
      yes: 'Nobody has written since the client read.',
      no: 'Somebody has written since the client read. This write would overwrite that update.',
    },
    knows: ({ before }) => ({ version: before.version }),
    carries: ({ event }) => ({ 'version that the client read': event.payload.seen }),
  });
}
