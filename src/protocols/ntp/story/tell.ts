/** Tells what a client computes from its timestamps, and what it does to its clock. */
import { say, uncoloured, type Words } from '#say';
import type { AtArrival, AtStep, Occasion, Telling } from '../../toolkit.ts';
import { inMs, joined, listOf, narration } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { comparesReplies, delayOf, isMajority, isSlewed, offsetOf } from '../algorithm/state.ts';
import {
  causeOf,
  correctionsIn,
  errorText,
  isSlewing,
  type Judged,
  NOTICEABLE,
  serversIn,
  spoils,
  whyUndecided,
} from './corrections.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    poll: (at) => ({
      title: 'T1: request leaves',
      text: say`${at.who} asks for the time. T1 = ${clockText(at)} by its own clock.`,
    }),
    undecided: ofUndecided,
    adjust: ofAdjustment,
  },
  arrivals: {
    Request: (at) =>
      withOneServer(
        at,
        'T2: request arrives',
        say`The request of ${at.from} arrives at ${at.who}. T2 = ${clockText(at)} by the clock of ${at.who}.`,
      ),
    Reply: ofUnwanted,
  },
  events: {
    send: (at) =>
      at.event.type === 'Reply'
        ? withOneServer(
            at,
            'T3: reply leaves',
            say`${at.who} replies with T2 and T3 = ${clockText(at)}. Nobody can measure how long the reply takes.`,
          )
        : undefined,
  },
});

function clockText({ event }: Occasion): string {
  return inMs(event.clock ?? 0);
}

/** With several servers it is their agreement that matters. */
function withOneServer({ world }: Occasion, title: string, text: Words): Telling | undefined {
  return serversIn(world()).length > 1 ? undefined : { title, text };
}

function ofUndecided({
  who,
  detail,
  world,
  decided,
}: AtStep<{ readonly answered: number; readonly of: number }>): Telling {
  const lack = 2 * detail.answered <= detail.of ? 'Too few replies' : 'No majority';
  const cause = detail.answered === 0 ? 'No reply' : detail.of === 1 ? 'A useless reply' : lack;
  return {
    title: decided(isMajority)?.departs ? 'No correction' : cause,
    text: say`${whyUndecided(detail, serversIn(world()))}, so ${who} ${isSlewing(world(), who) ? say`makes no new correction` : say`leaves its clock alone`}.`,
    assumes: [offsetOf, delayOf],
    plain: say`${who} has ${detail.answered} of ${detail.of} replies, and makes no correction.`,
    weight: 'key',
    rule: detail.of > 1 ? isMajority : undefined,
  };
}

function ofUnwanted({ who, from, payload, past }: AtArrival<{ readonly round: number }>): Telling | undefined {
  const last = <Name extends keyof typeof steps>(name: Name) => stepsIn(name, past, { process: who, latest: 1 })[0];
  const poll = last('poll');
  const isOver =
    poll?.detail.round !== payload.round || [last('adjust'), last('undecided')].some((end) => end && end.id > poll.id);
  const text = say`${who} ignores a reply from ${from}, because its round is over.`;
  return isOver ? { text, title: 'A reply is ignored' } : undefined;
}

function ofAdjustment(at: Occasion): Telling | undefined {
  const { who, past, world, decided } = at;
  const [correction, earlier] = correctionsIn(past, { process: who, latest: 2 }).toReversed();
  if (correction === undefined) return undefined;
  if (spoils(correction)) return ofSpoiling(correction, at);
  const isWorse = Math.abs(correction.after) - Math.abs(correction.before) > NOTICEABLE / 4;
  // A small error is within what NTP promises, but a reader still asks where it came from.
  if (isWorse && causeOf(correction, past))
    return { ...ofSpoiling(correction, at), title: 'A correction adds error', weight: 'key' };
  const isRepair = Math.abs(correction.before) - Math.abs(correction.after) > NOTICEABLE;
  return {
    ...ofCorrection(correction, serversIn(world()).length, decided(comparesReplies)?.result === false),
    title: earlier ? (isRepair ? 'A large correction' : 'Another round') : `${who} has its offset`,
    weight: earlier ? 'turn' : 'key',
    rule: correction.left.length > 0 ? isMajority : undefined,
  };
}

function ofSpoiling(correction: Judged, { who, past, decided, departed }: Occasion): Telling {
  const { before, after, mode, agreeing } = correction;
  const fault = errorText(after);
  const oneWay =
    departed(offsetOf, who) && say`${who} takes T2 − T1 as its offset, but that includes the delay of the request.`;
  const first =
    decided(comparesReplies)?.departs &&
    say`${who} trusts the first reply, from ${agreeing[0]}, and ignores any others.`;
  const change = say`${who} ${mode === 'step' ? 'sets it to' : 'steers it toward'} <fault>${fault}</fault>`;
  const plain = say`The clock of ${who} was ${errorText(before)}, and ${change}.`;
  return {
    text: joined([first || causeOf(correction, past) || oneWay, plain]),
    assumes: [delayOf],
    despite: [comparesReplies, isMajority, isSlewed],
    plain,
    title: 'A wrong correction',
    weight: 'harm',
  };
}

function ofCorrection(
  { process, by, mode, left, agreeing, before, after }: Judged,
  servers: number,
  trustsFirst: boolean,
): Telling {
  const outvoted = left.length === 0 ? undefined : say`A majority disagrees with ${listOf(left)}`;
  const truth = Math.abs(after) > NOTICEABLE && say`It is really ${errorText(before)}.`;
  const agreement = trustsFirst
    ? say`The first reply came from ${agreeing[0]}.`
    : agreeing.length < servers
      ? say`${agreeing.length} of ${servers} servers replied, and they agree.`
      : 'The servers agree.';
  const lead = outvoted
    ? say`<fault>${outvoted}</fault>, so ${process} follows ${listOf(agreeing.toSorted())}.`
    : servers > 1
      ? agreement
      : !truth && 'Each host stamps both messages by its own clock.';
  const stays = joined([say`${process} computes an offset of 0: its clock stays as it is.`, truth]);
  const assumes = [offsetOf, delayOf];
  if (by === 0) return { text: joined([lead && uncoloured(lead), stays]), assumes, plain: stays };
  const offset = errorText(-by);
  const how =
    mode === 'step'
      ? say`sets the clock ${by > 0 ? 'forward' : 'back'}`
      : say`runs the clock ${by > 0 ? 'faster' : 'slower'} for a while`;
  return {
    text: joined([
      lead,
      say`${outvoted ? 'It' : process} estimates that its clock is <settled>${offset}</settled>.`,
      truth,
      say`${truth ? process : 'It'} ${how}.`,
    ]),
    assumes,
    plain: joined([say`${process} estimates that its clock is ${offset}, and ${how}.`, truth]),
  };
}
