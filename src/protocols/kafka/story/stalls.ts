/** What only a changed rule holds up: a commit, a follower or a consumer. Each sentence is empty if there is no such harm. */
import { say, type Words } from '#say';
import { eventsOfKind, type ProcessId, stateIn, type Trace, type World } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { mayRejoin } from '../algorithm/leader.ts';
import { BATCH } from '../algorithm/log.ts';
import { payloadAt, stepAt } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';

export function tellUncommitted({
  settings,
  partition: { isr },
  proposed,
  followers,
  log,
  highWatermark,
}: Replica): Words {
  const record = log.get(highWatermark);
  const isAwaited = Object.entries(followers).some(
    ([id, { isLate, fetch }]) => (isr.includes(id) || !isLate) && (fetch?.fetchOffset ?? 0) <= highWatermark,
  );
  if (record === undefined || isAwaited || proposed !== null || isr.length < settings.minIsr) return '';
  return say`${settings.id} does not commit ${record.value}, although every replica in sync has it.`;
}

export function tellShutOut(leader: Replica): Words {
  const { followers, partition, log, highWatermark } = leader;
  const whole = Object.keys(followers).find(
    (id) => !partition.isr.includes(id) && followers[id]?.fetch?.fetchOffset === log.length,
  );
  if (whole === undefined || mayRejoin(leader, { fetched: log.length, watermark: highWatermark })) return '';
  return say`${whole} has fetched every record, but may not rejoin the in-sync set.`;
}

/** A follower that is told that its log differs, and asks for the same offset again. */
export function tellUncut(world: World, trace: Trace): Words {
  for (const send of eventsOfKind(trace, 'send')) {
    const fetch = payloadAt('Fetch', trace, send);
    const answer = fetch && trace.cause(send) >= 0 ? payloadAt('FetchResponse', trace, trace.cause(send)) : undefined;
    if (!answer?.divergingEpoch || answer.fetchOffset !== fetch?.fetchOffset) continue;
    const state = stateIn(broker, world, trace.lanes[trace.lane(send)]);
    if (state?.isMatched === false && state.partition.leaderEpoch === fetch.leaderEpoch)
      return say`${state.settings.id} cannot catch up: its log differs from the leader’s, and it does not cut that part off.`;
  }
  return '';
}

export function tellShortRead(trace: Trace): Words {
  const committed = new Map<ProcessId, number>();
  for (let id = 0; id < trace.length; id += 1) {
    const process = trace.lanes[trace.lane(id)] ?? '';
    const step = stepAt(trace, id);
    // A crash or a cut can lower the watermark, which records no step.
    if (trace.kind(id) === 'crash' || step?.name === 'truncate') committed.delete(process);
    if (step?.name === 'watermark') committed.set(process, step.detail.offset);
    const read = trace.kind(id) === 'send' ? payloadAt('ConsumerFetchResponse', trace, id) : undefined;
    if (read && read.values.length < BATCH && read.nextOffset < (committed.get(process) ?? 0))
      return say`${process} has kept a committed record from a consumer that asked for it.`;
  }
  return '';
}
