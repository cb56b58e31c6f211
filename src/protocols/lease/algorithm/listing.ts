/** Leases with fencing tokens, as the page lists them, and their flaws. */

import { type Flaw, offer, onlyWith, section } from '../../toolkit.ts';
import { leaseEnd, stillValid, usesMonotonicClock } from './holder.ts';
import { maySwap } from './record-store.ts';
import { isCurrentToken, isCurrentVersion, keepsHighestToken, readCounts } from './resource.ts';
import { expires, keepsHolder, keepsToken, mayGrant, mayRelease, mayRenew, nextToken } from './store.ts';
import { mayTakeOver } from './takeover.ts';
import { shownToken, valueToSet } from './update.ts';

type Mistakes = Readonly<Record<string, string>>;

const STORE_JUDGES = { option: 'expiry', values: ['store'] };

export function listingOf(protocol: 'lease' | 'fencing') {
  // These mistakes give two holders at once, which breaks no claim of `fencing`.
  const forLeases = (mistakes: Mistakes) => (protocol === 'lease' ? mistakes : {});
  return [
    section(
      'Terms and assumptions',
      'A lease is a lock that ends by itself after its time to live. A store grants it to one client, the holder, which may then update a separate resource.',
      'Each grant has a number, its fencing token. With it, the resource can refuse a former holder.',
    ),
    ...acquireSections(forLeases),
    section(
      'When the store grants the lease',
      offer(nextToken, {
        mistakes: {
          'Give everyone the same token': '1',
          'Use the time of day': 'timestamp',
        },
      }),
      'A token is at least 1.',
    ),
    section(
      'When a client gets Grant or Renewed',
      offer(usesMonotonicClock, { leftOut: 'false' }),
      offer(leaseEnd, {
        mistakes: forLeases({
          'Count from the answer': 'now + ttl - drift - margin',
          'Allow for no drift': 'askedAt + ttl - margin',
        }),
      }),
      'If the lease is still valid, it holds it, and sends Renew after the renewal interval.',
    ),
    section(
      'When a holder begins an update, or its time is up',
      offer(stillValid, { leftOut: 'true', guards: ['isValid', 'isUsable', 'mayWrite'] }),
      'If so, it may read, work and write, with its token. If not, or if its renewal or token is refused, it waits and sends Acquire.',
    ),
    section(
      'When the store gets Renew or Release for a running lease',
      offer(mayRenew, { leftOut: 'true', guards: ['mayRenew'] }),
      offer(mayRelease, {
        leftOut: 'true',
        mistakes: forLeases({ 'Check only the name': 'client = holder' }),
        guards: ['mayRelease'],
      }),
      'A renewal starts the time to live anew. A release frees the lease.',
    ),
    ...onlyWith(
      STORE_JUDGES,
      section('When the time to live runs out', offer(expires, { leftOut: 'false', guards: ['ends', 'isOver'] })),
    ),
    ...updateSections(),
    section(
      'When a process crashes',
      offer(keepsToken, { leftOut: 'false' }),
      offer(keepsHolder, { leftOut: 'false' }),
      'A replicated store has both in its Raft log. A client forgets its lease.',
      offer(keepsHighestToken, { leftOut: 'false' }),
    ),
  ];
}

function acquireSections(forLeases: (mistakes: Mistakes) => Mistakes) {
  return [
    ...onlyWith(
      STORE_JUDGES,
      section(
        'When the store gets Acquire',
        offer(mayGrant, { leftOut: 'true', guards: ['mayGrant'] }),
        'If so, it grants the lease for the time to live. Otherwise it denies it, or repeats its Grant to a repeated request.',
      ),
    ),
    ...onlyWith(
      { option: 'expiry', values: ['clients'] },
      section(
        'When a waiting client has read the lease record',
        offer(mayTakeOver, {
          mistakes: forLeases({ 'Wait half as long': 'holder = none or 2 * unchangedFor > ttl' }),
          guards: ['mayTakeOver'],
        }),
        'If so, it sends Acquire with the version that it has read. Otherwise it reads again later.',
      ),
      section(
        'When the store gets Acquire, Renew or Release',
        offer(maySwap, { mistakes: forLeases({ 'Swap without comparing': 'true' }) }),
        'If not, it changes nothing. Each change gives the record a new version.',
      ),
    ),
  ];
}

function updateSections() {
  return [
    section('When a holder writes', shownToken),
    ...onlyWith({ option: 'update', values: ['idempotent'] }, section('When the update is idempotent', valueToSet)),
    section(
      'When the resource gets a read or a write',
      offer(isCurrentToken, {
        leftOut: 'true',
        mistakes: {
          'Demand a higher token': 'token > highestToken',
          'Ignore the order within one lease': 'token >= highestToken',
          'Check only reads': 'isWrite or token >= highestToken',
        },
      }),
      offer(isCurrentVersion, { leftOut: 'true' }),
      'It refuses what fails its check. It applies a write once, and notes the highest token.',
      offer(readCounts, { leftOut: 'false' }),
    ),
  ];
}

export const trustLocalClock: Flaw = {
  id: 'trust-local-clock',
  title: 'Trust the local clock',
  rule: 'A holder times its lease on a monotonic clock, not by the time of day.',
  source: 'Kleppmann, chapter 8, “Process pauses”',
  changes: { 'monotonic-clock': 'false', 'valid-until': 'storeEnd - margin' },
  breaks: ['one-believer'],
  exposedBy: 'skewed-clock',
};

export const noCheckAtStore: Flaw = {
  id: 'no-check-at-store',
  title: 'No check at the resource',
  rule: 'The resource refuses a write whose token is lower than one it has seen.',
  source: 'Kleppmann, figure 8-5',
  changes: { 'current-token': 'true', 'current-version': 'true' },
  breaks: ['one-acts', 'no-lost-update'],
  exposedBy: 'pause-outlives-lease',
};

export const forgetGrants: Flaw = {
  id: 'forget-grants',
  title: 'Forget the grants in a crash',
  rule: 'The store writes token and holder to disk before it answers.',
  source: 'Kleppmann, “Fencing tokens”: uniqueness, monotonic sequence',
  changes: { 'keeps-token': 'false', 'keeps-holder': 'false' },
  breaks: ['one-believer'],
  exposedBy: 'store-forgets',
};

export const neverExpire: Flaw = {
  id: 'never-expire',
  title: 'Leases never expire',
  rule: 'A lease expires when it is not renewed, so a crashed holder cannot keep it.',
  source: 'Gray and Cheriton 1989',
  changes: { expires: 'false' },
  breaks: ['granted'],
  exposedBy: 'never-expires',
};

export const forgeToken: Flaw = {
  id: 'forge-token',
  title: 'Forge a token',
  rule: 'A client is honest: it does not make up a higher token when its lease is over.',
  source: 'Kleppmann, chapter 8, “Byzantine faults”',
  changes: { 'shown-token': 'if now < validUntil then token else token + 100' },
  breaks: ['no-lost-update'],
  exposedBy: 'forged-token',
};
