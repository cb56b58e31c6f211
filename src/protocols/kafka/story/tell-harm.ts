/** The sentences of lost records and of logs that differ, each with its cause. */
import { joined } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type ProcessId,
  stateIn,
  type Telling,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { broker } from '../algorithm/broker.ts';
import { isSameRecord } from '../algorithm/log.ts';
import { stepsIn } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';
import { type ExposedRecord, exposedRecords, howLost, missingFrom, namesOf } from './records.ts';

/** `now`: the words for the takeover. Records from before the epoch `since` were told at an earlier one. */
export function ofLossAtTakeover(state: Replica, now: string, since: number, past: Trace): Telling | undefined {
  const lacked = (how: 'acknowledge' | 'serve') =>
    missingFrom(state, exposedRecords(how, past)).filter((one) => one.epoch >= since);
  const read = lacked('serve');
  const isRead = read.length > 0;
  const lost = isRead ? read : lacked('acknowledge');
  const last = lost.at(-1);
  if (last === undefined) return undefined;
  const fault = `it lacks ${namesOf(lost)}`;
  const where = ({ offset, nextOffset }: { offset?: number; nextOffset?: number }) =>
    offset === last.offset || nextOffset === last.offset + 1;
  const told = { type: isRead ? 'ConsumerFetchResponse' : 'ProduceResponse', from: last.broker, where };
  return {
    text: joined([
      tellCause(state, last, isRead, past),
      `${now}, but ${fault}: ${isRead ? 'data that was read' : 'acknowledged data'} is lost.`,
    ]),
    title: `Lost: ${namesOf(lost)}`,
    weight: 'harm',
    phrases: { now, fault },
    focus: { chain: 0, effects: false, sends: [past.cause(past.cause(past.length - 1))], also: [told], fault: told },
  };
}

function tellCause({ settings }: Replica, record: ExposedRecord, isRead: boolean, past: Trace): string | undefined {
  const { id, options, flaws } = settings;
  const { value, broker: old } = record;
  const how = howLost(id, record, past);
  if (how === 'truncated')
    return flaws.includes('cut-at-high-watermark')
      ? `${id} cut its log at its own high watermark, which was behind.`
      : `${id} dropped ${value} to match another leader.`;
  if (how === 'crashed')
    return eventsOfKind(past, 'restart').some((event) => 'wiped' in past.seen(event))
      ? `${id} lost ${value} in a crash.`
      : `${id} lost power before it had written record ${value} to disk.`;
  if (stepsIn('elect', past, { latest: 1 })[0]?.detail.from === 'unclean')
    return 'No in-sync broker was left, so another was elected (an unclean election).';
  if (isRead) return `${old} gave ${value} to a consumer before ${id} had a copy.`;
  return options.acks === '1' ? `With acks=1, ${old} acknowledged ${value} without waiting for a copy.` : undefined;
}

/** A follower takes its log to match the leader's, although their committed parts differ. */
export function ofDivergence(follower: ProcessId, world: World): Telling | undefined {
  const state = stateIn(broker, world, follower);
  const leader = stateIn(broker, world, state?.partition.leader ?? undefined);
  if (!state || leader?.partition.leaderEpoch !== state.partition.leaderEpoch) return undefined;
  const { flaws } = state.settings;
  const offset = state.log.slice(0, state.highWatermark).findIndex((one, at) => !isSameRecord(one, leader.log.get(at)));
  const cause = flaws.includes('cut-at-high-watermark')
    ? 'without comparing epochs'
    : flaws.includes('one-round-of-epochs') && 'after it has compared only its last epoch';
  if (offset < 0 || !cause) return undefined;
  const fault = `it keeps ${state.log.get(offset)?.value} at offset ${offset}`;
  return {
    text: `${follower} follows the leader ${cause}. So ${fault}, where the leader has ${leader.log.get(offset)?.value ?? 'nothing'}: the committed logs differ.`,
    title: 'The logs differ',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 0, effects: false },
  };
}
