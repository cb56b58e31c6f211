/** How timestamps are shown, and which writes they have cost. */

import type { FoundStep, Rule, Scenario, Trace, World } from '../../toolkit.ts';
import { MS, partitionedLinks, statesIn, timeText } from '../../toolkit.ts';
import { laterPairWins, receiveCount, receiveTime, sendCount, sendTime } from '../algorithm/hlc.ts';
import { lastStep, type Stamp, stepsIn, type Version, withCount } from '../algorithm/messages.ts';
import { tickOf } from '../algorithm/options.ts';
import {
  hybridStamp,
  lamportStamp,
  laterWins,
  nextTime,
  onReceive,
  type Replica,
  replica,
} from '../algorithm/replica.ts';

export type Accepted = FoundStep<Version>;

export const CLOCK_RULES: readonly Rule[] = [
  onReceive,
  lamportStamp,
  hybridStamp,
  receiveTime,
  receiveCount,
  sendTime,
  sendCount,
];
export const ORDER_RULES: readonly Rule[] = [laterWins, laterPairWins];

/** The kind of clock, by the inputs that the rule in force depends on. */
export function clockOf(state: Replica): 'Lamport clock' | 'naive hybrid' | 'HLC' | 'time of day' {
  if (state.options.stamps === 'hlc') return 'HLC';
  const timeAt = (seen: number, clock: number) => nextTime({ ...state, seen }, clock);
  if (timeAt(0, 1e9) === timeAt(0, 0)) return 'Lamport clock';
  return timeAt(1e9, 0) === timeAt(0, 0) ? 'time of day' : 'naive hybrid';
}

/** A count, or a time of day with as many digits as tell two timestamps apart. */
export function timestampText(state: Replica, { time, count }: Omit<Stamp, 'process'>): string {
  const clock = clockOf(state);
  if (clock === 'Lamport clock') return `t=${time}`;
  const tick = tickOf(state.options);
  return `t=${withCount(timeText(time * tick, clock === 'time of day' || tick % MS === 0 ? 3 : 6), count)}`;
}

export function writeText({ key, value }: Pick<Version, 'key' | 'value'>): string {
  return `${key}=${value}`;
}

export function acceptOf(write: string, trace: Trace): Accepted | undefined {
  return lastStep('accept', trace, ({ detail }) => detail.write === write);
}

export function happenedBefore({ id }: Accepted, later: Accepted, trace: Trace): boolean {
  return trace.vector(later.id, trace.lane(id)) >= trace.vector(id, trace.lane(id));
}

/** Whether a partition separated this replica from the one that accepted the write. */
export function wasCutOff({ process, at }: Accepted, other: string, scenario: Scenario): boolean {
  const links = partitionedLinks(scenario, at);
  return links.has(`${process}-${other}`) || links.has(`${other}-${process}`);
}

/** The writes that went with a disk, or were discarded only for writes that did not know of them. */
export function lostWrites(world: World, trace: Trace): readonly Version[] {
  const writes = new Map(stepsIn('accept', trace).map((write) => [write.detail.write, write]));
  const discarded = new Set<string>();
  const replaced = new Set<string>();
  for (const { detail } of stepsIn('discard', trace)) {
    const [winner, loser] = [detail.winner, detail.loser].map((name) => writes.get(name));
    (winner && loser && happenedBefore(loser, winner, trace) ? replaced : discarded).add(detail.loser);
  }
  const held = heldWrites(statesIn(replica, world));
  return [...writes.values()]
    .map(({ detail }) => detail)
    .filter(({ write }) => !replaced.has(write) && (discarded.has(write) || !held.has(write)));
}

export function heldWrites(states: readonly Replica[]): ReadonlySet<string> {
  return new Set(states.flatMap(({ store }) => store.entries().map(([, { write }]) => write)));
}
