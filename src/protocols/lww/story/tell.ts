/** The sentence of the moment: which write gets which timestamp, and which one is lost for it. */
import { type AtStep, type MessageQuery, narration, stateIn, type Telling } from '../../../core/sim/define.ts';
import { type Discard, lastStep, type messages, type Of, type steps, type Version } from '../algorithm/messages.ts';
import { hybridStamp, lamportStamp, laterWins, onReceive, replica } from '../algorithm/replica.ts';
import { type Accepted, acceptOf, happenedBefore, timestampText, wasCutOff, writeText } from './stamps.ts';
import { tellClient } from './work.ts';

const CLOCK_RULES = [onReceive, lamportStamp, hybridStamp];

export const tell = narration<typeof messages, typeof steps>({
  steps: { accept: ofAccept, discard: ofDiscard },
  events: {
    step: tellClient,
    timer: tellClient,
  },
});

function ofAccept({ who, detail, event, world, decided }: AtStep<Version>): Telling | undefined {
  const state = stateIn(replica, world(), who);
  if (state === undefined) return undefined;
  const [rule, usual] = decided(hybridStamp)
    ? [hybridStamp, 'at least its time of day, and above all that it has seen']
    : [lamportStamp, 'one more than the highest that it has seen'];
  const now = `${who} accepts ${writeText(detail)}`;
  const why = decided(rule)?.departs ? 'the time on its own clock' : usual;
  const stamped = `${now} with timestamp ${timestampText(state, detail.stamp.time)}`;
  return {
    text: `${stamped}: ${why}.`,
    assumes: [onReceive],
    despite: [laterWins],
    plain: `${stamped}.`,
    title: `${writeText(detail)} is written`,
    weight: 'key',
    rule,
    phrases: { now },
    focus: { chain: 1, effects: false, also: [{ type: 'Spread', from: who, since: event.at }] },
  };
}

function ofDiscard(at: AtStep<Discard>): Telling | undefined {
  const { who, detail, past } = at;
  const winner = at.departed(laterWins) && acceptOf(detail.winner, past);
  const lost = writeText(detail);
  // Another replica may choose otherwise, so the write need not be lost.
  const told = winner
    ? {
        text: `${who} keeps ${writeText(winner.detail)} and discards ${lost}.`,
        title: `${who} discards ${lost}`,
        focus: { chain: 1, effects: false },
      }
    : ofComparison(at);
  return told && { ...told, despite: [laterWins, ...CLOCK_RULES] };
}

function ofComparison({ who, detail, scenario, past, world, decided, departed }: AtStep<Discard>): Telling | undefined {
  const state = stateIn(replica, world(), who);
  const [winner, loser] = [detail.winner, detail.loser].map((write) => acceptOf(write, past));
  if (state === undefined || winner === undefined || loser === undefined) return undefined;
  const lost = writeText(detail);
  const kept = writeText(winner.detail);
  const times = [winner, loser].map((write) => write.detail.stamp.time);
  const [high, low] = times.map((time) => timestampText(state, time));
  const isTie = times[0] === times[1];
  const tieBreak = winner.process === loser.process ? 'arriving first' : 'its higher replica number';
  const wins = isTie ? `wins the tie at ${high} by ${tieBreak}` : `has the higher timestamp (${high} > ${low})`;
  // One message can bring several keys, and the picture shows the last comparison.
  const { arriving, stored } = decided(laterWins)?.facts ?? {};
  const rule = times.every((one) => one === arriving || one === stored) ? laterWins : undefined;
  const requests = [winner, loser].map(requestOf);
  const focus = { chain: 1, effects: false, also: requests, settled: requestOf(winner) };
  if (happenedBefore(loser, winner, past)) {
    const spread = { type: 'Spread', from: loser.process, to: winner.process, since: loser.at, until: loser.at };
    const isLuck = isTie || departed(lamportStamp) || departed(hybridStamp) || departed(onReceive);
    const why = isLuck ? `${kept} ${wins}, so` : `So it ${wins}, whatever the time of day, and`;
    return {
      text: `${kept} was written after ${lost} was seen. ${why} ${who} discards ${lost}.`,
      title: `${kept} replaces ${lost}`,
      weight: loser.process === who ? 'key' : 'detail',
      rule,
      phrases: { settled: kept },
      focus: { ...focus, also: [...requests, spread] },
    };
  }
  const settled = `${kept} ${wins}`;
  if (loser.process !== who)
    return {
      text: `${settled}, so ${who} discards ${lost}.`,
      title: `${kept} beats ${lost}`,
      rule,
      phrases: { settled },
      focus,
    };
  const isInverted = happenedBefore(winner, loser, past);
  const isHidden = !isInverted && wasCutOff(winner, who, scenario);
  const parted =
    loser.at > winner.at
      ? `${lost} was written later, but a partition hid ${kept} from ${who}`
      : 'Both sides of a partition accepted a write';
  const concurrent = isHidden ? parted : 'Neither write knew of the other';
  const cause = isInverted ? `${lost} was written after ${kept}, but the clocks disagree` : concurrent;
  // The write that raised the winner's clock explains its higher timestamp.
  const earlier =
    isHidden && lastStep('accept', past, (one) => one.id < winner.id && happenedBefore(one, winner, past));
  const fault = `${lost} is lost`;
  return {
    text: `${cause}. ${settled}, so ${fault}.`,
    assumes: isInverted ? CLOCK_RULES : [],
    plain: `${lost} was written after ${kept}. But ${settled}, so ${fault}.`,
    title: fault,
    weight: 'harm',
    rule,
    phrases: { settled, fault },
    focus: { ...focus, also: earlier ? [...requests, requestOf(earlier)] : requests, fault: requestOf(loser) },
  };
}

function requestOf({ detail }: Accepted): MessageQuery {
  return {
    type: 'Request',
    where: ({ request }: Of<'Request'>['payload'], from) => `${from}/${request}` === detail.write,
  };
}
