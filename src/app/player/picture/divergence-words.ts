/** Sentences that describe how two runs differ. */

import * as strings from '#strings/what-if.ts';
import { timeText } from '../../../core/base/words.ts';
import { limitMet } from '../../../core/scenario/limit-met.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Divergence, Pair, PlaceOutcome } from '../../../core/sim/trace/divergence.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import { eventSentence } from '../../../views/inspector/event-sentence.ts';

/** `Differs from 3.000 s on: S1 and S4 are affected, 212 of 5,188 events are new …`. */
export function divergenceSentence({ at, places, counts, first }: Divergence): string {
  if (first === undefined) return strings.nothingElseDiffers(timeText(at));
  const named = (outcome: PlaceOutcome) =>
    places.filter((place) => place.outcome === outcome).map(({ process }) => process);
  const [differing, reached, outside] = [named('differs'), named('reached'), named('outside')];
  const parts = [
    outside.length + reached.length === 0
      ? strings.everyProcessIsAffected
      : strings.areAffected(differing, differing.length),
    strings.eventsThatDiffer(counts.onlyNow, counts.now, counts.onlyBefore),
    ...(reached.length === 0 ? [] : [strings.doTheSame(reached, reached.length)]),
    ...(outside.length === 0 ? [] : [strings.areOutside(outside, outside.length)]),
  ];
  return `${strings.differsFrom(timeText(at))} ${parts.join('; ')}.`;
}

/** The sentence for two runs that do not diverge. If one hit a limit, they were compared only up to there. */
export function sameSentence(before: Simulation, now: Simulation): string {
  const limit = limitMet(before) ?? limitMet(now);
  return limit === undefined ? strings.allEventsAreTheSame : `${limit}. ${strings.sameUntilThen}`;
}

interface FirstWords {
  readonly before: string;
  readonly now: string;
}

/** Describes the first differing event in each run, with its time. */
export function firstWords({ first }: Divergence, before: Simulation, now: Simulation): FirstWords | undefined {
  if (first === undefined) return undefined;
  const inWords = (decimals: number) => ({
    before: eventWords(before, first.before, first.process, decimals),
    now: eventWords(now, first.now, first.process, decimals),
  });
  const words = inWords(3);
  // They may be less than a millisecond apart.
  return words.before === words.now ? inWords(6) : words;
}

/** Describes one run's first differing event without its time, for a flag on the timeline. */
export function flagWords({ first }: Divergence, side: keyof Pair, simulation: Simulation): string {
  const event = first?.[side] ?? -1;
  return event < 0 ? '' : sentenceOf(simulation, event);
}

function eventWords(simulation: Simulation, event: EventId, process: string, decimals: number): string {
  if (!simulation.trace.lanes.includes(process)) return strings.thereIsNo(process);
  if (event < 0) return strings.nothingMoreOf(process);
  return `${sentenceOf(simulation, event)} (${timeText(simulation.trace.at(event), decimals)})`;
}

function sentenceOf({ trace, protocol, scenario }: Simulation, event: EventId): string {
  return eventSentence(trace, event, protocol, scenario);
}
