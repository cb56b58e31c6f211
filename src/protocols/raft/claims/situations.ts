/** Moments of a Raft run worth naming; none of them breaks a claim. */
import { type EventId, PersistentMap, type Situation, type Step, situationAt, type TraceEvent } from '../../toolkit.ts';
import { termAt } from '../algorithm/log.ts';
import { detailOf, steps } from '../algorithm/messages.ts';
import { contextOf, electionIn, leads } from './finding.ts';
import type { Seen } from './reads.ts';
import { staleRead } from './stale-read.ts';

interface Election {
  readonly candidates: readonly EventId[];
  readonly decided: boolean;
}

/** Memory: by term, who stood and whether somebody won. */
const splitVote: Situation<PersistentMap<Election>> = {
  id: 'split-vote',
  title: 'Split vote: several stood, nobody won',
  on: ['role'],
  start: PersistentMap.empty(),
  observe(elections, _, event) {
    const { role, term = 0 } = detailOf('role', event) ?? {};
    if (role !== 'candidate' && role !== 'leader') return [elections, undefined];
    const own = elections.get(String(term)) ?? { candidates: [], decided: false };
    if (role === 'leader') return [elections.set(String(term), { ...own, decided: true }), undefined];
    const next = elections.set(String(term), { ...own, candidates: [...own.candidates, event.id] });
    const last = elections.get(String(term - 1));
    // The first to stand again shows that the last election came to nothing.
    const split = own.candidates.length === 0 && last !== undefined && !last.decided && last.candidates.length > 1;
    return [next, split ? last.candidates : undefined];
  },
};

/** Memory: by process, the event that made it leader last. */
const twoLeaders: Situation<PersistentMap<EventId>> = {
  id: 'two-leaders',
  title: 'Two leaders at once, in different terms',
  on: ['role'],
  start: PersistentMap.empty(),
  observe(elections, world, event) {
    const elected = electionIn(event);
    if (elected === undefined) return [elections, undefined];
    const next = elections.set(elected.process, event.id);
    const other = world.processes.find(
      (process) =>
        process !== elected.process &&
        world.statusOf(process) !== 'crashed' &&
        leads(world, process) &&
        contextOf(world, process).term !== elected.term,
    );
    const before = other === undefined ? undefined : elections.get(other);
    return [next, before === undefined ? undefined : [before, event.id]];
  },
};

const logOverwritten = situationAt(steps, 'truncate', {
  id: 'log-overwritten',
  title: 'Uncommitted entries are overwritten',
});

interface Reigns {
  /** By process: the election that its leadership began with; null: it does not lead. */
  readonly since: PersistentMap<EventId | null>;
  readonly latest: { readonly term: number; readonly event: EventId };
}

const NO_REIGNS: Reigns = { since: PersistentMap.empty(), latest: { term: 0, event: -1 } };

function follow(reigns: Reigns, event: TraceEvent): Reigns {
  const { process = '' } = event;
  const elected = electionIn(event);
  if (elected === undefined)
    return reigns.since.get(process) == null ? reigns : { ...reigns, since: reigns.since.set(process, null) };
  const { term } = elected;
  return {
    since: reigns.since.set(process, event.id),
    latest: term > reigns.latest.term ? { term, event: event.id } : reigns.latest,
  };
}

/** The election of the leader that steps down in this event; null if none does. */
function endedReign({ since }: Reigns, event: TraceEvent): EventId | null {
  return detailOf('role', event)?.role === 'follower' ? (since.get(event.process ?? '') ?? null) : null;
}

/** A leader steps down because others have elected a later one meanwhile: it was cut off, paused or slow. */
const staleLeader: Situation<Reigns> = {
  id: 'stale-leader-rejoins',
  title: 'An old leader learns that it was replaced',
  on: ['role', 'crash'],
  start: NO_REIGNS,
  observe(reigns, _, event) {
    const began = endedReign(reigns, event);
    const replaced = began !== null && reigns.latest.event > began;
    return [follow(reigns, event), replaced ? [began, reigns.latest.event, event.id] : undefined];
  },
};

/** A leader steps down for somebody who only stood: a candidate's later term is enough (dissertation §4.2.3, §9.6). */
const leaderUnseated: Situation<Reigns> = {
  id: 'leader-unseated',
  title: 'A leader is unseated by a candidate, not by a leader',
  on: ['role', 'crash'],
  start: NO_REIGNS,
  observe(reigns, _, event) {
    const began = endedReign(reigns, event);
    // A leader that steps down by itself stays in its term.
    const unseated = reigns.latest.event === began && (detailOf('role', event)?.term ?? 0) > reigns.latest.term;
    return [follow(reigns, event), unseated ? [began, event.id] : undefined];
  },
};

/** Memory: the highest index committed so far. */
const committedIndirectly: Situation<number, Step<typeof steps, 'commit'>> = {
  id: 'committed-by-later-term',
  title: 'An entry of an old term is committed along with one of a later term',
  on: ['commit'],
  start: 0,
  observe(highest, world, step) {
    const { index } = step.detail;
    if (index <= highest) return [highest, undefined];
    const { log, term, leader } = contextOf(world, step.process);
    // Terms never fall along a log: the first new entry is the oldest (§5.4.2).
    const indirect = leader === step.process && termAt(log, highest + 1) < term;
    return [index, indirect ? [step.id] : undefined];
  },
};

const timeBackwards: Situation<Seen, Step<typeof steps, 'seen'>> = {
  id: 'time-backwards',
  title: 'A client sees time run backwards',
  on: ['seen'],
  start: PersistentMap.empty(),
  observe(seen, _, step) {
    const { index } = step.detail;
    const before = seen.get(step.process);
    if (before !== undefined && index < before.index) return [seen, [before.event, step.id]];
    return [seen.set(step.process, { index, event: step.id }), undefined];
  },
};

export const raftSituations: readonly Situation[] = [
  splitVote,
  twoLeaders,
  logOverwritten,
  staleLeader,
  leaderUnseated,
  committedIndirectly,
  timeBackwards,
  staleRead,
];
