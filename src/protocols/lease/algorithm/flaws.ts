/** Rules that can be left out, to see which claim breaks. */
import type { Flaw } from '../../../core/sim/define.ts';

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
