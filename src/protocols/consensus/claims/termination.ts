/** Everybody who waits learns a value: not always (Fischer, Lynch, Paterson), but once delays are bounded. */

import type { Attempt, Claim, EventId, Finding, LiveWorld, ProcessId, TraceEvent, TrueTime } from '../../toolkit.ts';
import {
  boundedFrom,
  broken,
  connectedBothWays,
  listOf,
  stateOf,
  timeText,
  undecided,
  unlessUnlucky,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { ballotText, isBelow } from '../algorithm/ballot.ts';
import { majorityOf, partOf, those } from '../algorithm/cast.ts';
import { learner } from '../algorithm/learner.ts';
import { ballotStartedBy, stepOf } from '../algorithm/messages.ts';
import { backsOff, proposer } from '../algorithm/proposer.ts';

/** Attempts, each as long as one can be, before a decision counts as missing. */
const ATTEMPTS = 20;

interface Waiting {
  /** Since when a decision could come, and delays were bounded; null: not yet, or not now. */
  readonly since: { readonly at: TrueTime; readonly event: EventId } | null;
  readonly said: string;
}

const terminationInTime: Claim<Waiting> = {
  id: 'termination',
  claim: 'Once delays are bounded, every proposer and learner that reaches a majority of acceptors decides.',
  source: 'Dwork, Lynch, Stockmeyer 1988; Fischer, Lynch, Paterson 1985; Lamport 2001, §2.4',
  on: ['role', 'decide', 'crash', 'restart', 'pause', 'resume', 'fault', 'refuse'],
  start: { since: null, said: '' },
  observe: look,
  conclude: (waiting, world) => look(waiting, world, undefined)[1],
};

export const termination = unlessUnlucky(
  whileTimely(terminationInTime, () => Number.POSITIVE_INFINITY),
  {
    attemptAt: ballotAt,
    whySlow: () =>
      'The decision is slow, because the proposers keep outbidding each other. The back-off is random, so one may still finish.',
  },
);

/** A ballot is unlucky if an acceptor refuses it for a rival's higher one. */
function ballotAt(world: LiveWorld, event: TraceEvent): Attempt | undefined {
  const started = ballotStartedBy(event);
  if (started) return { id: ballotText(started), isUnlucky: false };
  const refusal = stepOf(event);
  if (refusal?.name !== 'refuse') return undefined;
  const { ballot, promised } = refusal.detail;
  const rivals = world.processes.filter((id) => id === ballot.process || id === promised.process);
  const isOutbid = rivals.length === 2 && isBelow(ballot, promised);
  return { id: ballotText(ballot), isUnlucky: isOutbid && rivals.some((id) => waitsAtRandom(world, id)) };
}

function waitsAtRandom(world: LiveWorld, process: ProcessId): boolean {
  const state = stateOf(proposer, world.snapshotOf(process));
  return state !== undefined && state.options.backoff[0] < state.options.backoff[1] && backsOff(state);
}

function look(
  { since, said }: Waiting,
  world: LiveWorld,
  event: TraceEvent | undefined,
): readonly [Waiting, Finding | undefined] {
  const waiting = awaitedIn(world);
  const bounded = world.now >= boundedFrom(world.model);
  const from = waiting.length > 0 && bounded ? (since ?? { at: world.now, event: event?.id ?? 0 }) : null;
  const finding = judge(world, waiting, from);
  const now = { since: from, said: `${finding.holds} ${finding.message}` };
  return [now, now.said === said ? undefined : finding];
}

function judge(world: LiveWorld, waiting: readonly ProcessId[], since: Waiting['since']): Finding {
  const names = waiting.join(', ');
  if (waiting.length === 0) {
    const stuck = world.processes.filter((process) => world.statusOf(process) === 'up' && waits(world, process));
    if (stuck.some((process) => partOf(process) === 'proposer'))
      return undecided(`Awaited: that ${stuck.join(', ')} can reach a majority of acceptors that is up.`);
    return world.processes.some((process) => hasDecided(world, process))
      ? upheld('Everybody who waits and reaches a majority knows the value.')
      : undecided('Awaited: that a proposer is up and has been asked for something.');
  }
  if (since === null) {
    const when = boundedFrom(world.model);
    return when === Number.POSITIVE_INFINITY
      ? undecided(`Awaited: ${names}. Nobody says when delays are bounded, and until they are nothing is promised.`)
      : undecided(`Awaited: ${names}. Nothing is promised before ${timeText(when)}, when delays are bounded.`);
  }
  if (!isOverdue(world, since.at)) return undecided(`Awaited since ${timeText(since.at)}: ${names}.`);
  return broken(
    [since.event],
    `${listOf(waiting)} ${waiting.length === 1 ? 'has' : 'have'} still not decided. Since ${timeText(since.at)} a majority has been in reach and delays have been bounded: time enough for ${ATTEMPTS} attempts.`,
  );
}

/** Who has not decided and could. */
function awaitedIn(world: LiveWorld): readonly ProcessId[] {
  const able = world.processes.filter(
    (process) => partOf(process) !== 'acceptor' && world.statusOf(process) === 'up' && reachesMajority(world, process),
  );
  const source = able.some(
    (process) => partOf(process) === 'proposer' && (hasRequest(world, process) || hasDecided(world, process)),
  );
  if (!source) return [];
  return able.filter((process) => waits(world, process));
}

/** A learner waits from the start, a proposer once it has been asked for something. */
function waits(world: LiveWorld, process: ProcessId): boolean {
  if (partOf(process) === 'acceptor' || hasDecided(world, process)) return false;
  return partOf(process) === 'learner' || hasRequest(world, process);
}

/** Connected both ways with enough acceptors that are up. */
function reachesMajority(world: LiveWorld, process: ProcessId): boolean {
  const acceptors = those('acceptor', world.processes);
  const reached = acceptors.filter(
    (other) => world.statusOf(other) === 'up' && connectedBothWays(world, process, other),
  );
  return reached.length >= majorityOf(acceptors.length);
}

/** Judged only where the timeout covers a round trip: with less no bound on delays helps. */
function isOverdue(world: LiveWorld, since: TrueTime): boolean {
  const snapshots = world.processes.map((process) => world.snapshotOf(process));
  const proposers = snapshots.flatMap((snapshot) => stateOf(proposer, snapshot) ?? []);
  const longest = proposers.map(({ options }) => 2 * options.timeout + options.thinking + options.backoff[1]);
  const polls = snapshots.map((snapshot) => stateOf(learner, snapshot)?.poll ?? 0);
  const attempt = Math.max(0, ...longest) + Math.max(0, ...polls);
  return proposers.every(({ coversRoundTrip }) => coversRoundTrip) && world.now - since > ATTEMPTS * attempt;
}

function hasRequest(world: LiveWorld, process: ProcessId): boolean {
  return (stateOf(proposer, world.snapshotOf(process))?.requested ?? null) !== null;
}

function hasDecided(world: LiveWorld, process: ProcessId): boolean {
  const snapshot = world.snapshotOf(process);
  return ((stateOf(proposer, snapshot) ?? stateOf(learner, snapshot))?.decided ?? null) !== null;
}
