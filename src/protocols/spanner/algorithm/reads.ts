/** Reads at a timestamp. They take no lock (Spanner §4.1.3). */
import { isInCharge } from '../../raft/algorithm/embedded.ts';
import { newestIn, versionAt } from './ledger.ts';
import { type Audit, type Of, send, step } from './messages.ts';
import { PAPER } from './options.ts';
import type { Next, Server } from './replica.ts';
import { rule } from './timestamps.ts';

/** The leader knows all versions up to here. An unfinished transfer may commit at its timestamp or later. */
export function safeTime({ ledger, lock }: Server): number {
  return Math.min(ledger.leaseEnd, (lock?.timestamp ?? Infinity) - 1);
}

export const canRead = rule('can-read', {
  says: 'It answers only when its safe time has reached the audit’s timestamp.',
  source: `${PAPER}, §4.1.3`,
  facts: ['audit', 'safe'],
  is: 'audit <= safe',
});

export function canAnswer(state: Server, { timestamp }: Audit): boolean {
  return canRead(state, { audit: timestamp, safe: safeTime(state) });
}

/** The timestamp of the unfinished transfer that holds up this read, if there is one. */
export function blockerOf({ lock }: Server, { timestamp }: Audit): number | null {
  return lock?.timestamp !== undefined && lock.timestamp <= timestamp ? lock.timestamp : null;
}

export function acceptRead(state: Server, { payload: audit }: Of<'Read'>): Next {
  if (state.reads.some(({ client, attempt }) => client === audit.client && attempt >= audit.attempt))
    return [state, []];
  const reads = [...state.reads.filter(({ client }) => client !== audit.client), audit];
  const waits = isInCharge(state.member) && !canAnswer(state, audit);
  return [{ ...state, reads }, waits ? [step('read-wait', { ...audit, behind: blockerOf(state, audit) })] : []];
}

export const newestFits = rule('newest-fits', {
  says: 'It answers with its newest version, unless that is too new. Then it looks up the version at the audit’s timestamp.',
  source: `${PAPER}, §4.1.3`,
  facts: ['newest', 'audit'],
  is: 'newest <= audit',
});

export function answerReads(state: Server): Next {
  const ready = state.reads.filter((audit) => canAnswer(state, audit));
  const newest = newestIn(state.ledger);
  const answers = ready.flatMap((audit) => {
    const fits = newestFits(state, { newest: newest.timestamp, audit: audit.timestamp });
    const version = fits ? newest : versionAt(state.ledger, audit.timestamp);
    return [
      step('read', { ...audit, version, newest }),
      send(audit.client, 'Balance', { ...version, attempt: audit.attempt }),
    ];
  });
  // §4.1.4: later writes get higher timestamps, so the answers stay true.
  const highest = Math.max(state.highest, ...ready.map(({ timestamp }) => timestamp));
  return [{ ...state, highest, reads: state.reads.filter((audit) => !ready.includes(audit)) }, answers];
}
