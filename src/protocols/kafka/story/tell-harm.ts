/** The sentences of lost records and of logs that differ. */

import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type AtEvent, faultsOnSend, joined, type Occasion, stateIn, type Telling } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { checksAgain, cutOffset, firstCut, sendsEpoch } from '../algorithm/follower.ts';
import { hasEnoughInSync, mayRejoin, newWatermark, readLimit } from '../algorithm/leader.ts';
import { isSameRecord } from '../algorithm/log.ts';
import { lastStep, payloadAt } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';
import { type ExposedRecord, exposedRecords, howLost, missingFrom, namesOf } from './records.ts';

export function ofLostMessage({ event, scenario, past }: AtEvent<'lost'>): Telling | undefined {
  const { options, network } = scenario;
  const send = past.cause(event.id);
  const produce = send < 0 ? undefined : payloadAt('Produce', past, send);
  if (produce === undefined || String(options.acks) !== '0') return undefined;
  // Another copy may arrive.
  if (network.duplicate > 0 || faultsOnSend(past, scenario, send).some(({ kind }) => kind === 'duplicate'))
    return undefined;
  const text = say`<fault>Record ${produce.value} is lost on its way.</fault> With acks=0 the producer expects no ack, so it never retries.`;
  const focus = { chain: 1, effects: false };
  return { text, title: `${produce.value} is lost`, weight: 'harm', focus };
}

/** `now`: the words for the takeover. Records from before the epoch `since` were told at an earlier one. */
export function ofLossAtTakeover(at: Occasion, state: Replica, now: Words, since: number): Telling | undefined {
  const { past, event } = at;
  const lacked = (how: 'acknowledge' | 'serve') =>
    missingFrom(state, exposedRecords(how, past)).filter((one) => one.epoch >= since);
  const read = lacked('serve');
  const isRead = read.length > 0;
  const lost = isRead ? read : lacked('acknowledge');
  const last = lost.at(-1);
  if (last === undefined) return undefined;
  const loss = say`<now>${now}</now>, but <fault>it lacks ${namesOf(lost)}</fault>: ${isRead ? say`data that was read` : 'acknowledged data'} is lost.`;
  const where = ({ offset, nextOffset }: { offset?: number; nextOffset?: number }) =>
    offset === last.offset || nextOffset === last.offset + 1;
  const told = { type: isRead ? 'ConsumerFetchResponse' : 'ProduceResponse', from: last.broker, where };
  return {
    text: joined([tellCause(at, last, isRead), loss]),
    assumes: [hasEnoughInSync, newWatermark, mayRejoin, firstCut, cutOffset],
    plain: loss,
    title: `Lost: ${namesOf(lost)}`,
    weight: 'harm',
    rule: isRead ? readLimit : firstCut,
    focus: { chain: 0, effects: false, sends: [past.cause(past.cause(event.id))], also: [told], fault: told },
  };
}

function tellCause({ who, scenario, past, departed }: Occasion, record: ExposedRecord, isRead: boolean): Words {
  const { value, broker: old } = record;
  const how = howLost(who, record, past);
  if (how === 'truncated')
    return departed(firstCut, who)
      ? say`${who} cut its log at its own high watermark, which was behind.`
      : say`${who} dropped ${value} to match another leader.`;
  if (how === 'crashed')
    return wipedAt({ scenario, trace: past }, who) >= 0
      ? say`${who} lost ${value} in a crash.`
      : say`${who} lost power before it had written record ${value} to disk.`;
  if (lastStep('elect', past)?.detail.from === 'unclean')
    return 'No in-sync broker was left, so another was elected (an unclean election).';
  if (isRead) return say`${old} gave ${value} to a consumer before ${who} had a copy.`;
  return String(scenario.options.acks) === '1'
    ? say`With acks=1, ${old} acknowledged ${value} without waiting for a copy.`
    : '';
}

/** A follower takes its log to match the leader's, although their committed parts differ. */
export function ofDivergence({ who, world, departed }: Occasion): Telling | undefined {
  const isBlind = departed(sendsEpoch, who) !== undefined;
  if (!isBlind && !departed(checksAgain, who)) return undefined;
  const state = stateIn(broker, world(), who);
  const leader = stateIn(broker, world(), state?.partition.leader ?? undefined);
  if (!state || leader?.partition.leaderEpoch !== state.partition.leaderEpoch) return undefined;
  const offset = state.log.slice(0, state.highWatermark).findIndex((one, at) => !isSameRecord(one, leader.log.get(at)));
  if (offset < 0) return undefined;
  const cause = isBlind ? 'without comparing epochs' : say`after it has compared only its last epoch`;
  const fault = say`it keeps ${state.log.get(offset)?.value} at offset ${offset}`;
  const text = say`${who} follows the leader ${cause}. So <fault>${fault}</fault>, where the leader has ${leader.log.get(offset)?.value ?? 'nothing'}: the committed logs differ.`;
  return {
    text,
    despite: [sendsEpoch, checksAgain],
    title: 'The logs differ',
    weight: 'harm',
    focus: { chain: 0, effects: false },
  };
}
