/** A slow follower delays no commit, until the leader has no majority without it. */
import { uncoloured } from '#say';
import type { Fault, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { inReach, isInForce, joined, tellObstacles } from '../../toolkit.ts';
import * as strings from '../strings.ts';
import * as reasons from './reason-strings.ts';

export function slowsDown(fault: Fault, process: ProcessId): boolean {
  if (fault.kind === 'slow') return fault.process === process;
  return fault.kind === 'degrade' && fault.delay !== undefined && [fault.from, fault.to].includes(process);
}

/** The event commits `index` on a reply. `others` are the voters that have not confirmed it. */
export function tellSlowMajority(
  { who, event, past, scenario, world }: Occasion,
  index: number,
  holders: readonly ProcessId[],
  others: readonly ProcessId[],
): Telling | undefined {
  const arrival = past.cause(event.id);
  if (past.word(arrival) !== 'AppendEntriesReply' || others.length === 0) return undefined;
  const slow = past.lanes[past.from(arrival)] ?? '';
  const askedAt = past.at(past.cause(past.cause(past.cause(arrival))));
  const isSlowed = scenario.faults.some((fault) => slowsDown(fault, slow) && isInForce(fault, askedAt));
  if (!isSlowed || event.at - askedAt <= 2 * scenario.network.delay[1]) return undefined;
  if (holders.length > others.length + 2 || inReach(world(), who, others).length > 0) return undefined;
  return {
    text: joined([
      tellObstacles(world(), who, others),
      reasons.needsSlowServer(slow),
      uncoloured(strings.isCommitted(index, holders, holders.length + others.length, who)),
    ]),
    title: reasons.titleSlowCommit,
    weight: 'key',
  };
}
