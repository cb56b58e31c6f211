/** What three-phase commit promises, and on which premise: a timeout means a crash. */
import type { Claim, LiveWorld, ProcessId, Situation, Snapshot, Step } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt, stateOf, undecided, upheld } from '../../toolkit.ts';
import { atomicity as sameDecision } from '../../two-phase-commit/shared.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { steps } from '../algorithm/messages.ts';
import { BOOK } from '../algorithm/options.ts';
import { participant } from '../algorithm/participant.ts';

/** The transaction that a process helps to decide: it has joined, knows no decision, and has not restarted since. */
function openTransaction(snapshot: Snapshot): number | undefined {
  if (snapshot.value === 'recovering') return undefined;
  return (stateOf(participant, snapshot)?.prepared ?? stateOf(coordinator, snapshot)?.current)?.txn;
}

/** Whether it is a mistake to go on without this process. */
export function stillTakesPart(status: string, snapshot: Snapshot, txn: number): boolean {
  return status !== 'crashed' && openTransaction(snapshot) === txn;
}

function isWrong({ txn, process }: Step<typeof steps, 'suspect'>['detail'], world: LiveWorld): boolean {
  return stillTakesPart(world.statusOf(process), world.snapshotOf(process), txn);
}

type Decisions = typeof sameDecision.start;

/** Memory: by transaction, its first decision and its first wrong suspicion. */
export const atomicity: Claim<
  { readonly decisions: Decisions; readonly mistakes: PersistentMap<string> },
  Step<typeof steps, 'decide' | 'suspect'>
> = {
  id: 'atomicity',
  claim: 'All who decide on a transaction decide the same, provided that only crashed processes are timed out.',
  source: `${BOOK}, §7.5`,
  on: ['decide', 'suspect'],
  start: { decisions: sameDecision.start, mistakes: PersistentMap.empty() },
  observe(memory, world, event) {
    const txn = String(event.detail.txn);
    const mistake = memory.mistakes.get(txn);
    if (event.name === 'suspect') {
      if (mistake !== undefined || !isWrong(event.detail, world)) return [memory, undefined];
      const text = `${event.process} timed out on ${event.detail.process}, which had not crashed`;
      return [{ ...memory, mistakes: memory.mistakes.set(txn, text) }, undefined];
    }
    const [decisions, finding] = sameDecision.observe(memory.decisions, world, event);
    const isExcused = finding !== undefined && mistake !== undefined;
    return [
      { ...memory, decisions },
      isExcused ? undecided(`${finding.message} Atomicity is not promised: ${mistake}.`) : finding,
    ];
  },
};

/** A clock at half speed doubles every timeout. With a slower one the claim gives no deadline. */
const SLOWEST_PPM = -500_000;
/** The messages that restart the timer of a participant. */
const RESTARTS_TIMER = ['Prepare', 'PreCommit', 'StateRequest', 'Elect'];

/** Memory: when a fault last began or ended, or such a message arrived. */
export const nonBlocking: Claim<number> = {
  id: 'non-blocking',
  claim: 'A participant that does not crash decides, even while the coordinator is down.',
  source: 'Skeen 1981',
  on: ['fault', 'receive'],
  start: 0,
  observe: (since, world, event) => [
    event.kind !== 'receive' || RESTARTS_TIMER.includes(event.type) ? world.now : since,
    undefined,
  ],
  conclude(since, world) {
    const waiting = world.processes.filter((id) => isWaiting(id, world));
    const late = waiting.find((id) => world.duration - since > longestWait(id, world));
    if (late !== undefined) return broken([], `${late} is blocked: it still has no decision at the end of the run.`);
    return waiting[0] === undefined ? upheld() : undecided(`${waiting[0]} is still waiting when the run ends.`);
  },
};

function isWaiting(id: ProcessId, world: LiveWorld): boolean {
  const snapshot = world.snapshotOf(id);
  const txn = stateOf(participant, snapshot)?.txn;
  return txn !== undefined && stillTakesPart(world.statusOf(id), snapshot, txn);
}

/** It times out on everybody ahead of it in line, and then leads two rounds itself. */
function longestWait(id: ProcessId, world: LiveWorld): number {
  const state = stateOf(participant, world.snapshotOf(id));
  if (state === undefined || world.statusOf(id) !== 'up' || world.driftOf(id) < SLOWEST_PPM) return Infinity;
  return 2 * (state.line.indexOf(id) * state.options.coordinatorTimeout + 2 * state.options.replyTimeout);
}

export const takesOver = situationAt(steps, 'take-over', {
  id: 'take-over',
  title: 'A participant takes over as coordinator',
});

export const wrongSuspicion = situationAt(steps, 'suspect', {
  id: 'wrong-suspicion',
  title: 'A timeout mistakes a live process for a crashed one',
  when: (detail, _, world) => isWrong(detail, world),
});

export const splitDecision: Situation<Decisions, Step<typeof steps, 'decide'>> = {
  id: 'split-decision',
  title: 'Split decision: one commits what another aborts',
  on: ['decide'],
  start: sameDecision.start,
  observe(before, world, event) {
    const [decisions, finding] = sameDecision.observe(before, world, event);
    return [decisions, finding?.events];
  },
};
