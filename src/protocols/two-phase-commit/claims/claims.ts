/** What atomic commitment promises (Bernstein, Hadzilacos, Goodman 1987, §7.3: AC1 to AC5), and moments worth a name. */

import type { Claim, EventId, Finding, LiveWorld, Situation, Step, TrueTime } from '../../toolkit.ts';
import { allConnected, broken, PersistentMap, stateOf, upheld } from '../../toolkit.ts';
import { EARLIER_WRITE, earlyCommitAtStart, progressAtStart, splitAtStart } from '../algorithm/initial.ts';
import type { Resolution, steps } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { type Participant, participant } from '../algorithm/participant.ts';

const SOURCE = 'Bernstein, Hadzilacos, Goodman 1987, §7.3';

/** `event` is absent for a decision of the initial state. */
type Decision = { readonly process: string; readonly outcome: Resolution; readonly event?: EventId };

function brokenAtStart(why: string | undefined): Finding | undefined {
  return why === undefined ? undefined : broken([], `In the initial state, ${why}.`);
}

/** Memory: by transaction, its first decision. */
export const atomicity: Claim<PersistentMap<Decision>, Step<typeof steps, 'decide'>> = {
  id: 'atomicity',
  claim: 'All who decide on a transaction decide the same.',
  source: `${SOURCE}, AC1`,
  on: ['decide'],
  start: PersistentMap.empty(),
  judgeInitial(world) {
    const { process, outcome } = progressAtStart(world).find((one) => one.outcome) ?? {};
    const first =
      process && outcome ? atomicity.start.set(String(EARLIER_WRITE.txn), { process, outcome }) : atomicity.start;
    return [first, brokenAtStart(splitAtStart(world))];
  },
  observe(first, _, { id, process, detail: { txn, outcome } }) {
    const before = first.get(String(txn));
    if (before === undefined) return [first.set(String(txn), { process, outcome, event: id }), undefined];
    if (before.outcome === outcome) return [first, undefined];
    const message = `Transaction ${txn}: ${before.process} decides ${before.outcome}, ${process} decides ${outcome}.`;
    return [first, broken([before.event ?? [], id].flat(), message)];
  },
};

/** Memory: by transaction, the event of a vote against it; by transaction and voter, that of a yes. */
export const commitNeedsAll: Claim<PersistentMap<EventId>, Step<typeof steps, 'vote' | 'decide'>> = {
  id: 'commit-needs-all',
  claim: 'A transaction is committed only where every participant has voted yes.',
  source: `${SOURCE}, AC3`,
  on: ['vote', 'decide'],
  start: PersistentMap.empty(),
  judgeInitial: (world) => [commitNeedsAll.start, brokenAtStart(earlyCommitAtStart(world))],
  observe(votes, world, { id, process, name, detail }) {
    const txn = String(detail.txn);
    if (name === 'vote' && !detail.yes) return [votes.set(txn, id), undefined];
    if (name === 'vote') return [votes.set(`${txn} ${process}`, id), undefined];
    if (detail.outcome === 'abort') return [votes, undefined];
    const commits = `${process} commits transaction ${txn}`;
    const no = votes.get(txn);
    if (no !== undefined) return [votes, broken([no, id], `${commits} although one voted no.`)];
    const earlier = detail.txn === EARLIER_WRITE.txn ? progressAtStart(world).filter(({ yes }) => yes) : [];
    const voters = world.processes.filter((one) => !isCoordinator(one));
    const silent = voters.find(
      (one) => votes.get(`${txn} ${one}`) === undefined && !earlier.some((yes) => yes.process === one),
    );
    return [votes, silent ? broken([id], `${commits} although ${silent} has not voted yes.`) : undefined];
  },
};

/** How much calm a run needs at its end before "still in doubt" is an answer, µs. */
const CALM = 1_000_000;

interface Doubts {
  /** When a fault last began or ended, or a message was lost. */
  readonly disturbed: TrueTime;
  readonly lastVote: TrueTime;
  /** By database. Votes on later transactions do not excuse its wait. */
  readonly lastYes: PersistentMap<TrueTime>;
}

/** The premise: all are up, connected, and had time to ask. */
export const nobodyLeftInDoubt: Claim<Doubts> = {
  id: 'nobody-left-in-doubt',
  claim: 'When all failures are repaired, every participant learns how its transaction ended.',
  source: `${SOURCE}, AC5`,
  on: ['fault', 'lost', 'vote'],
  start: { disturbed: 0, lastVote: 0, lastYes: PersistentMap.empty() },
  observe(doubts, { now }, event) {
    if (event.kind !== 'step') return [{ ...doubts, disturbed: now }, undefined];
    const lastYes = event.detail.yes ? doubts.lastYes.set(event.process ?? '', now) : doubts.lastYes;
    return [{ ...doubts, lastVote: now, lastYes }, undefined];
  },
  conclude({ disturbed, lastVote, lastYes }, world) {
    if (!allConnected(world)) return undefined;
    const calmSince = (at = 0) => world.duration - Math.max(disturbed, at);
    const inDoubt = world.processes
      .flatMap((id) => stateOf(participant, world.snapshotOf(id)) ?? [])
      .filter(({ prepared }) => prepared !== null);
    const late = inDoubt.find((one) => calmSince(lastYes.get(one.id)) > longestDoubt(one, world));
    if (late !== undefined) return broken([], `${late.id} is still in doubt at the end of the run.`);
    return inDoubt.length === 0 && calmSince(lastVote) >= CALM ? upheld() : undefined;
  },
};

/** A clock at half speed doubles every timeout. With a slower one the claim gives no deadline. */
const SLOWEST_PPM = -500_000;
/** A reliable link may wait so many round trips before it sends again (docs/dev/adr/transport.md). */
const MAX_BACKOFF = 128;

/** The vote times out, and then the database asks. */
function longestDoubt({ id, coordinator, options }: Participant, world: LiveWorld): number {
  const { timing, gst = 0 } = world.model;
  if (timing === 'asynchronous' || [id, coordinator].some((one) => world.driftOf(one) < SLOWEST_PPM)) return Infinity;
  const roundTrip = world.figuresOf(id, coordinator).delay[1] + world.figuresOf(coordinator, id).delay[1];
  const network = gst + roundTrip * (world.transport === 'datagram' ? 1 : MAX_BACKOFF);
  const voteTimeout = Number(world.option('voteTimeout', coordinator));
  return Math.max(CALM, 8 * options.inquiry, 2 * (voteTimeout + options.inquiry) + network);
}

/** Participants in doubt while the coordinator is down: nobody can decide. */
export const blocked: Situation<boolean> = {
  id: 'blocked',
  title: 'Blocked, if only briefly: every participant is in doubt and the coordinator is down',
  on: ['crash', 'vote'],
  start: false,
  observe(seen, world, event) {
    const isBlocked = (process: string) =>
      isCoordinator(process)
        ? world.statusOf(process) === 'crashed'
        : stateOf(participant, world.snapshotOf(process))?.prepared != null;
    const now = world.processes.every(isBlocked);
    return [now, now && !seen ? [event.id] : undefined];
  },
};
