/** The work that one run gets done, or fails at, and the other does not. */

import { areSameWords } from '#say';
import { withStatus } from '../../core/sim/define/obstacles.ts';
import { passingWorld } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { Account, Entry } from '../outcome/account.ts';
import { PROBE } from '../outcome/probe.ts';
import { tellEntries } from '../outcome/tell-account.ts';
import { countIn, lessDoneIn, peerOf } from './compare-work.ts';

/** The entries of `other` that are short of what `now` does. A crash that just removes the process that waited does no more. */
export function gainedIn(now: Account, other: Account): readonly Entry[] {
  const canAsk = withStatus(passingWorld(now.run, now.run.reached), 'up', now.run.scenario.clients).length > 0;
  return lessDoneIn(other, now).filter((one) => {
    const peer = peerOf(one, now);
    const hasMoreDone = countIn(peer, ['done']) > countIn(one, ['done']);
    if (one.work.id === PROBE) return canAsk;
    // The runs may differ only after their end.
    if (peer !== undefined && areSameWords(tellEntries([peer]), tellEntries([one]))) return false;
    return one.work.isOngoing ? peer?.status !== 'short' : hasMoreDone;
  });
}

/** The jobs that fail here and not in the other run, each with what it is there. */
export function newFailures(entries: readonly Entry[], other: Account): readonly (readonly [Job, Job | undefined])[] {
  return entries
    .flatMap((entry) => [...entry.undone].map(([key, job]) => [job, peerOf(entry, other)?.jobs.get(key)] as const))
    .filter(([job, peer]) => peer?.status !== job.status)
    .sort(([a], [b]) => a.from - b.from);
}
