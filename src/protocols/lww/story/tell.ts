/** The sentence of the moment: which write gets which timestamp, and which one is lost for it. */

import {
  type MessageQuery,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { type Discard, type Of, stepOf, stepsIn } from '../algorithm/messages.ts';
import { type Replica, replica, timestampText } from '../algorithm/replica.ts';
import { type Accepted, happenedBefore, LOOKED_AT, wasCutOff, writeText } from './losses.ts';
import { tellClient } from './work.ts';

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  const step = stepOf(event);
  const state = step && stateIn(replica, world(), step.process);
  if (step === undefined || state === undefined) return tellClient(event, world, past);
  const { process, name, detail } = step;
  if (name === 'discard') return ofDiscard(detail, state, past);
  const now = `${process} accepts ${writeText(detail)}`;
  const rule = state.flaws.includes('wall-clock-stamps')
    ? 'the time on its own clock'
    : state.options.stamps === 'hybrid'
      ? 'at least its time of day, and above all that it has seen'
      : 'one more than the highest that it has seen';
  return {
    text: `${now} with timestamp t=${timestampText(state, detail.stamp.time)}: ${rule}.`,
    title: `${writeText(detail)} is written`,
    weight: 'key',
    phrases: { now },
    focus: { chain: 1, effects: false, also: [{ type: 'Spread', from: process, since: event.at }] },
  };
}

function ofDiscard(discard: Discard, state: Replica, past: Trace): Telling {
  const writes = stepsIn('accept', past, { latest: LOOKED_AT });
  const [winner, loser] = [discard.winner, discard.loser].map((write) =>
    writes.findLast(({ detail }) => detail.write === write),
  );
  const lost = writeText(discard);
  const title = `${state.id} discards ${lost}`;
  if (winner === undefined || loser === undefined)
    return { text: `${title}: another write has a later timestamp.`, title };
  const settled = writeText(winner.detail);
  const [high, low] = [winner, loser].map(({ detail }) => `t=${timestampText(state, detail.stamp.time)}`);
  const isTie = winner.detail.stamp.time === loser.detail.stamp.time;
  const wins = isTie
    ? `wins the tie at ${high} by its higher replica number`
    : `has the higher timestamp (${high} > ${low})`;
  const won = requestOf(winner);
  const focus = { chain: 1, effects: false, also: [won, requestOf(loser)], settled: won };
  const isReplaced = happenedBefore(loser, winner, past);
  if (isReplaced && loser.process === state.id && !isTie && !state.flaws.includes('wall-clock-stamps'))
    return {
      text: `${settled} was written after ${lost} was seen. So it ${wins}, whatever the time of day, and ${title}.`,
      title: `${settled} replaces ${lost}`,
      weight: 'key',
      phrases: { settled },
      focus: {
        ...focus,
        also: [
          ...focus.also,
          { type: 'Spread', from: loser.process, to: winner.process, since: loser.at, until: loser.at },
        ],
      },
    };
  if (isReplaced || loser.process !== state.id)
    return {
      text: `${settled} ${wins}, so ${title}.`,
      title: `${settled} ${isReplaced ? 'replaces' : 'beats'} ${lost}`,
      weight: isReplaced && loser.process === state.id ? 'key' : isReplaced ? 'detail' : 'turn',
      phrases: { settled },
      focus,
    };
  const isInverted = happenedBefore(winner, loser, past);
  const isLater = !isTie && loser.at > winner.at;
  const blocked = !isInverted && wasCutOff(winner, state.id, past);
  const cause = isInverted
    ? `${lost} was written after ${settled}, but the clocks disagree`
    : blocked
      ? isLater
        ? `${lost} was written later, but a partition hid ${settled} from ${state.id}`
        : 'Both sides of a partition accepted a write'
      : 'Neither write knew of the other';
  const fault = `${lost} is lost`;
  // The write that raised the winner's clock explains its higher timestamp.
  const earlier = blocked && writes.findLast((one) => one.id < winner.id && happenedBefore(one, winner, past));
  const also = [...focus.also, ...(earlier ? [requestOf(earlier)] : [])];
  return {
    text: `${cause}. ${settled} ${wins}, so ${fault}.`,
    title: fault,
    weight: 'harm',
    phrases: { settled: `${settled} ${wins}`, fault },
    focus: { ...focus, also, fault: requestOf(loser) },
  };
}

function requestOf({ detail }: Accepted): MessageQuery {
  return {
    type: 'Request',
    where: ({ request }: Of<'Request'>['payload'], from) => `${from}/${request}` === detail.write,
  };
}
