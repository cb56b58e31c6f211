/** Claims about elections: one leader a term, one vote a term. */

import { bilingual } from '#language';
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { broken } from '../../../core/sim/define/finding.ts';
import type { EventId, Monitor, ProcessId, Step } from '../../../core/sim/define.ts';
import type { steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { contextOf, electionIn, evidence } from './finding.ts';

/** Who was elected or voted for, and by which event. A vote in the initial state has none. */
interface Choice {
  readonly of: ProcessId;
  readonly event?: EventId;
}

/** Memory: by term, who was elected in it. */
export const electionSafety: Monitor<PersistentMap<Choice>> = {
  id: 'election-safety',
  claim: 'At most one leader is elected in a term.',
  type: 'safety',
  source: 'Raft §5.2, figure 3',
  on: ['role'],
  start: PersistentMap.empty(),
  observe(leaders, _, event) {
    const elected = electionIn(event);
    if (elected === undefined) return [leaders, undefined];
    const { process, term } = elected;
    const earlier = leaders.get(String(term));
    if (earlier === undefined) return [leaders.set(String(term), { of: process, event: event.id }), undefined];
    if (earlier.of === process) return [leaders, undefined];
    const message = bilingual(strings.bothElected, earlier.of, process, term);
    return [leaders, broken(evidence(earlier, event.id), message)];
  },
};

/** Memory: by process and term, whom it voted for. It is the world's, not the process's: a crash does not touch it. */
export const oneVoteATerm: Monitor<PersistentMap<Choice>, Step<typeof steps, 'vote'>> = {
  id: 'one-vote-a-term',
  claim: 'A process votes for at most one candidate in a term, crashes included.',
  type: 'safety',
  source: 'Raft §5.2, figure 2',
  on: ['vote'],
  start: PersistentMap.empty(),
  judgeInitial(world) {
    let votes = oneVoteATerm.start;
    for (const process of world.processes) {
      const { term, votedFor } = contextOf(world, process);
      if (votedFor !== null) votes = votes.set(`${process}/${term}`, { of: votedFor });
    }
    return [votes, undefined];
  },
  observe(votes, _, step) {
    const { term, candidate } = step.detail;
    const key = `${step.process}/${term}`;
    const earlier = votes.get(key);
    // A candidate at time 0 has voted before `judgeInitial`, so its event comes second.
    if (earlier === undefined || (earlier.of === candidate && earlier.event === undefined))
      return [votes.set(key, { of: candidate, event: step.id }), undefined];
    if (earlier.of === candidate) return [votes, undefined];
    const message = bilingual(strings.votedTwice, step.process, earlier.of, candidate, term);
    return [votes, broken(evidence(earlier, step.id), message)];
  },
};
