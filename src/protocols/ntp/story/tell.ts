/** Tells what a client computes from its timestamps, and what it does to its clock. */
import { inMs, joined, listOf } from '../../../core/base/words.ts';
import type { Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { detailOf, payloadAt, stepsIn } from '../algorithm/messages.ts';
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

export function tell(event: TraceEvent, world: () => World, { flaws }: Scenario, past: Trace): Telling | undefined {
  const { process = '', clock = 0 } = event;
  if (event.kind === 'receive' && event.type === 'Reply') return ofUnwanted(event, past);
  // With several servers it is their agreement that matters.
  if ((event.kind === 'receive' || event.kind === 'send') && serversIn(world()).length > 1) return undefined;
  if (event.kind === 'receive' && event.type === 'Request')
    return {
      title: 'T2: request arrives',
      text: `The request of ${event.from} arrives at ${process}. T2 = ${inMs(clock)} by the clock of ${process}.`,
    };
  if (event.kind === 'send' && event.type === 'Reply')
    return {
      title: 'T3: reply leaves',
      text: `${process} replies with T2 and T3 = ${inMs(clock)}. Nobody can measure how long the reply takes.`,
    };
  if (event.kind !== 'step') return undefined;
  if (event.name === 'poll')
    return { title: 'T1: request leaves', text: `${process} asks for the time. T1 = ${inMs(clock)} by its own clock.` };
  const undecided = detailOf('undecided', event);
  if (undecided !== undefined)
    return {
      title: undecided.answered === 0 ? 'No reply' : undecided.of === 1 ? 'A useless reply' : 'No majority',
      text: `${whyUndecided(undecided, serversIn(world()))}, so ${process} ${isSlewing(world(), process) ? 'makes no new correction' : 'leaves its clock alone'}.`,
      weight: 'key',
    };
  if (event.name !== 'adjust') return undefined;
  const [correction, earlier] = correctionsIn(past, { process, latest: 2 }).toReversed();
  if (correction === undefined) return undefined;
  if (spoils(correction)) return ofSpoiling(correction, past, flaws);
  const isRepair = Math.abs(correction.before) - Math.abs(correction.after) > NOTICEABLE;
  return {
    ...ofCorrection(correction, serversIn(world()).length, flaws.includes('trust-first-server')),
    title: earlier ? (isRepair ? 'A large correction' : 'Another round') : `${process} has its offset`,
    weight: earlier ? 'turn' : 'key',
  };
}

function ofUnwanted(
  { id, process = '', from }: TraceEvent & { readonly from: string },
  past: Trace,
): Telling | undefined {
  const [poll] = stepsIn('poll', past, { process, latest: 1 });
  const isOver =
    poll?.detail.round !== payloadAt('Reply', past, id)?.round ||
    ['adjust', 'undecided'].some((name) => past.steps(name, poll?.id).some((one) => past.lane(one) === past.lane(id)));
  const text = `${process} ignores a reply from ${from}, because its round is over.`;
  return isOver ? { text, title: 'A reply is ignored' } : undefined;
}

function ofSpoiling(correction: Judged, past: Trace, flaws: readonly string[]): Telling {
  const { process, before, after, mode, agreeing } = correction;
  const fault = errorText(after);
  const oneWay =
    flaws.includes('trust-one-way') &&
    `${process} takes T2 − T1 as its offset, but that includes the delay of the request.`;
  const first =
    flaws.includes('trust-first-server') &&
    `${process} trusts the first reply, from ${agreeing[0]}, and ignores any others.`;
  const change = `${process} ${mode === 'step' ? 'sets it to' : 'steers it toward'} ${fault}`;
  return {
    text: joined([
      first || causeOf(correction, past) || oneWay,
      `The clock of ${process} was ${errorText(before)}, and ${change}.`,
    ]),
    title: 'A wrong correction',
    weight: 'harm',
    phrases: { fault },
  };
}

function ofCorrection(
  { process, by, mode, left, agreeing, before, after }: Judged,
  servers: number,
  trustsFirst: boolean,
): Telling {
  const outvoted = left.length === 0 ? undefined : `A majority disagrees with ${listOf(left)}`;
  const truth = Math.abs(after) > NOTICEABLE && `It is really ${errorText(before)}.`;
  const agreement = trustsFirst
    ? `The first reply came from ${agreeing[0]}.`
    : agreeing.length < servers
      ? `${agreeing.length} of ${servers} servers replied, and they agree.`
      : 'The servers agree.';
  const lead = outvoted
    ? `${outvoted}, so ${process} follows ${listOf(agreeing.toSorted())}.`
    : servers > 1
      ? agreement
      : !truth && 'Each host stamps both messages by its own clock.';
  if (by === 0) return { text: joined([lead, `${process} computes an offset of 0: its clock stays as it is.`, truth]) };
  const offset = errorText(-by);
  const how =
    mode === 'step'
      ? `sets the clock ${by > 0 ? 'forward' : 'back'}`
      : `runs the clock ${by > 0 ? 'faster' : 'slower'} for a while`;
  return {
    text: joined([
      lead,
      `${outvoted ? 'It' : process} estimates that its clock is ${offset}.`,
      truth,
      `${truth ? process : 'It'} ${how}.`,
    ]),
    phrases: { settled: offset, ...(outvoted && { fault: outvoted }) },
  };
}
