/** The sentence of the moment: which write gets which timestamp, and which one is lost for it. */

import { say, type Words } from '#say';
import type { AtArrival, AtStep, MessageQuery, Rule, Telling } from '../../toolkit.ts';
import { narration, roundedLength, stateIn } from '../../toolkit.ts';
import { laterPairWins, receiveTime } from '../algorithm/hlc.ts';
import {
  compareTimes,
  type Discard,
  lastStep,
  type messages,
  type Of,
  type Stamp,
  type steps,
  type Version,
} from '../algorithm/messages.ts';
import { hybridStamp, lamportStamp, laterWins, replica } from '../algorithm/replica.ts';
import { leadOf, NOTABLE_LEAD } from './lead.ts';
import {
  type Accepted,
  acceptOf,
  CLOCK_RULES,
  happenedBefore,
  ORDER_RULES,
  timestampText,
  wasCutOff,
  writeText,
} from './stamps.ts';
import { tellClient } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: { accept: ofAccept, discard: ofDiscard },
  arrivals: { Request: ofRead },
  events: {
    step: tellClient,
    timer: tellClient,
  },
});

function ofRead({ who, event, past, payload: { op, key } }: AtArrival<Of<'Request'>['payload']>): Telling | undefined {
  if (op !== 'read' || past.copy(event.id) > 1) return undefined;
  const text = say`${who} answers a read of ${key} from its own copy, and asks no other replica.`;
  return { text, title: `${who} answers a read`, despite: CLOCK_RULES, focus: { chain: 1 } };
}

function ofAccept(at: AtStep<Version>): Telling | undefined {
  const { who, detail, event, world, decided, scenario, past } = at;
  const state = stateIn(replica, world(), who);
  if (state === undefined) return undefined;
  const rule: Rule = { lamport: lamportStamp, hybrid: hybridStamp, hlc: receiveTime }[state.options.stamps];
  const why = decided(rule)?.departs ? say`the time on its own clock` : whyStamp(at);
  const lead = leadOf(detail.stamp.time, event.at, { scenario, trace: past });
  const fault = lead < NOTABLE_LEAD ? undefined : say`${roundedLength(lead)} ahead of every clock`;
  const ahead = fault ? say` That is <fault>${fault}</fault>.` : '';
  const stamped = say`<now>${who} accepts ${writeText(detail)}</now> with timestamp ${timestampText(state, detail.stamp)}`;
  return {
    text: say`${stamped}: ${why}.${ahead}`,
    assumes: CLOCK_RULES,
    despite: ORDER_RULES,
    plain: say`${stamped}.${ahead}`,
    title: `${writeText(detail)} is written`,
    weight: 'key',
    rule,
    focus: { chain: 1, effects: false, also: [{ type: 'Spread', from: who, since: event.at }] },
  };
}

function whyStamp({ detail: { stamp }, decided }: AtStep<Version>): Words {
  if (stamp.count === 0) return say`its clock has ticked past the highest time seen, so the counter starts at 0`;
  if (stamp.count !== undefined)
    return say`its clock has not ticked past the highest time seen, so only the counter grows`;
  const naive = decided(hybridStamp);
  if (naive === undefined) return say`one more than the highest that it has seen`;
  return naive.facts.clock === stamp.time
    ? say`the last tick of its clock, which is above all that it has seen`
    : say`the naive hybrid clock adds one tick to the highest time seen`;
}

function ofDiscard(at: AtStep<Discard>): Telling | undefined {
  const { who, detail, past } = at;
  const winner = ORDER_RULES.some((rule) => at.departed(rule)) && acceptOf(detail.winner, past);
  const lost = writeText(detail);
  // Another replica may choose otherwise, so the write need not be lost.
  const told = winner
    ? {
        text: say`${who} keeps ${writeText(winner.detail)} and discards ${lost}.`,
        title: `${who} discards ${lost}`,
        why: say`It keeps ${writeText(winner.detail)} instead.`,
        focus: { chain: 1, effects: false },
      }
    : ofComparison(at);
  return told && { ...told, despite: [...ORDER_RULES, ...CLOCK_RULES] };
}

function ofComparison({ who, detail, scenario, past, world, decided, departed }: AtStep<Discard>): Telling | undefined {
  const state = stateIn(replica, world(), who);
  const [winner, loser] = [detail.winner, detail.loser].map((write) => acceptOf(write, past));
  if (state === undefined || winner === undefined || loser === undefined) return undefined;
  const lost = writeText(detail);
  const kept = writeText(winner.detail);
  const stamps = [winner, loser].map((write) => write.detail.stamp);
  const [high, low] = stamps.map((stamp) => timestampText(state, stamp));
  const isTie = compareTimes(winner.detail.stamp, loser.detail.stamp) === 0;
  const tieBreak = winner.process === loser.process ? 'arriving first' : say`its higher replica number`;
  const wins = isTie ? say`wins the tie at ${high} by ${tieBreak}` : say`has the higher timestamp (${high} > ${low})`;
  const rule = comparingRule(stamps, decided);
  const requests = [winner, loser].map(requestOf);
  const focus = { chain: 1, effects: false, also: requests, settled: requestOf(winner) };
  if (happenedBefore(loser, winner, past)) {
    const spread = { type: 'Spread', from: loser.process, to: winner.process, since: loser.at, until: loser.at };
    const isLuck = isTie || CLOCK_RULES.some((one) => departed(one));
    const why = isLuck ? say`${kept} ${wins}, so` : say`So it ${wins}, whatever the time of day, and`;
    return {
      text: say`<settled>${kept}</settled> was written after ${lost} was seen. ${why} ${who} discards ${lost}.`,
      title: `${kept} replaces ${lost}`,
      weight: loser.process === who ? 'key' : 'detail',
      rule,
      focus: { ...focus, also: [...requests, spread] },
    };
  }
  const settled = say`${kept} ${wins}`;
  if (loser.process !== who)
    return {
      text: say`<settled>${settled}</settled>, so ${who} discards ${lost}.`,
      title: `${kept} beats ${lost}`,
      rule,
      focus,
    };
  const isInverted = happenedBefore(winner, loser, past);
  const isHidden = !isInverted && wasCutOff(winner, who, scenario);
  const parted =
    loser.at > winner.at
      ? say`${lost} was written later, but a partition hid ${kept} from ${who}`
      : say`Both sides of a partition accepted a write`;
  const concurrent = isHidden ? parted : say`Neither write knew of the other`;
  const cause = isInverted ? say`${lost} was written after ${kept}, but the clocks disagree` : concurrent;
  // The write that raised the winner's clock explains its higher timestamp.
  const earlier =
    isHidden && lastStep('accept', past, (one) => one.id < winner.id && happenedBefore(one, winner, past));
  const fault = say`${lost} is lost`;
  return {
    text: say`${cause}. <settled>${settled}</settled>, so <fault>${fault}</fault>.`,
    assumes: isInverted ? CLOCK_RULES : [],
    plain: say`${lost} was written after ${kept}. But ${settled}, so ${fault}.`,
    title: fault,
    weight: 'harm',
    rule,
    focus: { ...focus, also: earlier ? [...requests, requestOf(earlier)] : requests, fault: requestOf(loser) },
  };
}

/** The rule, if its last decision was between these two. One message can bring several keys, and the picture shows the last. */
function comparingRule(stamps: readonly Stamp[], decided: AtStep<Discard>['decided']): Telling['rule'] {
  const pair = decided(laterPairWins)?.facts;
  const plain = decided(laterWins)?.facts;
  const isCompared = ({ time, count }: Stamp) =>
    pair
      ? (time === pair.time && count === pair.counter) || (time === pair.storedTime && count === pair.storedCounter)
      : time === plain?.arriving || time === plain?.stored;
  if (!stamps.every(isCompared)) return undefined;
  return pair ? laterPairWins : laterWins;
}

function requestOf({ detail }: Accepted): MessageQuery {
  return {
    type: 'Request',
    where: ({ request }: Of<'Request'>['payload'], from) => `${from}/${request}` === detail.write,
  };
}
