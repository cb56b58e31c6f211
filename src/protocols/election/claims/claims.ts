/** What an election promises: one leader, and in the end the highest living process. */

import type { Claim, EventId, ProcessId, Situation, TraceEvent, TrueTime } from '../../toolkit.ts';
import { broken, byRank, listOf, MS, stateOf, undecided, upheld } from '../../toolkit.ts';
import { node } from '../algorithm/node.ts';
import { SOURCE } from '../algorithm/options.ts';
import { waitsPerElection } from '../algorithm/state.ts';
import { observeTiming, TIMELY, TIMING_EVENTS, type Timing, whyUntimely } from './premises.ts';

/** The living leaders, oldest first. */
type Leaders = readonly { readonly process: ProcessId; readonly event: EventId }[];

function observeLeaders(leaders: Leaders, event: TraceEvent): Leaders {
  if (event.kind !== 'crash' && event.kind !== 'step') return leaders;
  const { process = '', id } = event;
  const others = leaders.filter((one) => one.process !== process);
  return event.kind === 'step' && event.detail.role === 'leader' ? [...others, { process, event: id }] : others;
}

/** The events at which they began to lead, if this event has added a leader to another one. */
function clashAt(leaders: Leaders, { id }: TraceEvent): readonly EventId[] | undefined {
  return leaders.length > 1 && leaders.at(-1)?.event === id ? leaders.map(({ event }) => event) : undefined;
}

export const twoLeaders: Situation<Leaders> = {
  id: 'two-leaders',
  title: 'Two processes lead at the same time',
  on: ['role', 'crash'],
  start: [],
  observe(before, _, event) {
    const leaders = observeLeaders(before, event);
    return [leaders, clashAt(leaders, event)];
  },
};

export const oneLeader: Claim<{ readonly leaders: Leaders; readonly timing: Timing; readonly hasRestart: boolean }> = {
  id: 'one-leader',
  claim: 'At most one living process leads, provided that delays are bounded and no process restarts.',
  source: `Garcia-Molina 1982; ${SOURCE}`,
  on: ['role', ...TIMING_EVENTS],
  start: { leaders: [], timing: TIMELY, hasRestart: false },
  observe(before, world, event) {
    const [leaders, timing] = [observeLeaders(before.leaders, event), observeTiming(before.timing, world, event)];
    const memory = { leaders, timing, hasRestart: before.hasRestart || event.kind === 'restart' };
    const clash = clashAt(leaders, event);
    if (clash === undefined) return [memory, undefined];
    const message = `${listOf(leaders.map(({ process }) => process))} lead at the same time.`;
    const excuse = whyUntimely(timing, world) ?? (memory.hasRestart ? 'a process has restarted' : undefined);
    return [
      memory,
      excuse === undefined ? broken(clash, message) : undecided(`Nothing is promised: ${excuse}. ${message}`),
    ];
  },
};

/** A crash can spoil the election under way, and the participants of a ring time out one after the other. */
const ELECTIONS_TO_SETTLE = 4;
/** “Soon” is measured in round trips with a margin, however long the nodes choose to wait. */
const DELAYS_PER_WAIT = 2.5;

export const highestLeads: Claim<{ readonly timing: Timing; readonly at: TrueTime; readonly event: EventId }> = {
  id: 'highest-leads',
  claim:
    'Soon after the last crash or restart, all follow the highest living process, provided that delays are bounded.',
  source: `${SOURCE}, E1 and E2`,
  on: TIMING_EVENTS,
  start: { timing: TIMELY, at: 0, event: 0 },
  observe(memory, world, event) {
    const timing = observeTiming(memory.timing, world, event);
    return [event.kind === 'fault' ? { timing, at: world.now, event: event.id } : { ...memory, timing }, undefined];
  },
  conclude({ timing, at, event }, world) {
    const living = byRank(world.processes)
      .filter((id) => world.statusOf(id) !== 'crashed')
      .flatMap((id) => stateOf(node, world.snapshotOf(id)) ?? []);
    const highest = living.at(-1)?.id;
    const other = living.findLast(({ leader }) => leader !== highest);
    if (other === undefined) return upheld();
    const message = other.id === highest ? `${highest} does not lead.` : `${other.id} does not follow ${highest}.`;
    const excuse = whyUntimely(timing, world);
    if (excuse !== undefined) return undecided(`Nothing is promised: ${excuse}. ${message}`);
    const wait = Math.max(MS, Math.ceil(DELAYS_PER_WAIT * other.delayBound));
    const notice = Math.max(...living.map(({ options }) => options.check)) + 2 * wait;
    const isOverdue = world.duration - at > notice + ELECTIONS_TO_SETTLE * waitsPerElection(other) * wait;
    return isOverdue ? broken([event], message) : undecided(`${message} The run ends too early to tell.`);
  },
};
