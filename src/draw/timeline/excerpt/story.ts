/** A run as the timeline reads it: its exchanges, and the messages and events of its moments. */

import { keptIn } from '../../../core/base/memoize.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import type { Chapter } from '../../../story/moments/moments.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { type Spotlight, spotlightOf } from '../moment/spotlight.ts';
import { type Exchange, Exchanges } from './exchanges.ts';
import { markedEvents } from './marked-parts.ts';

export interface Story {
  readonly run: Simulation;
  /** The chapter. */
  readonly span: TimeSpan;
  readonly moments: readonly Moment[];
  readonly exchanges: Exchanges;
  /** Computed only for the moments that come into view. */
  spotlightOf(moment: Moment): Spotlight;
}

/** `before` saves reading what the two runs share. It must not be used afterwards. */
export function readStory(run: Simulation, chapter: Pick<Chapter, 'from' | 'to' | 'moments'>, before?: Story): Story {
  const spotlights = new Map<Moment, Spotlight>();
  return {
    run,
    span: { from: chapter.from, to: Math.max(chapter.to, chapter.from + 1) },
    moments: chapter.moments,
    exchanges: (before?.run.protocol === run.protocol ? before.exchanges : new Exchanges()).grownTo(run),
    spotlightOf: (moment) => keptIn(spotlights, moment, () => spotlightOf(run, moment)),
  };
}

/** The events, other than messages, that a sentence rests on. */
export function toldEvents({ moment, notes, evidence, steps = [] }: Spotlight): readonly EventId[] {
  const events = [moment.event, ...notes.map(({ event }) => event), ...evidence, ...steps, ...markedEvents(moment)];
  return events.filter((event) => event !== undefined);
}

/** The exchanges that a sentence rests on. They are drawn even if they are routine. */
export function toldExchanges({ run, exchanges }: Story, spotlight: Spotlight): readonly Exchange[] {
  const sends = [
    ...spotlight.messages.map(({ send }) => send),
    ...spotlight.silences.flatMap(({ last }) => last ?? []),
  ];
  const known = [...sends, ...toldEvents(spotlight)].filter((event) => event < run.trace.length);
  return [...new Set(known.flatMap((event) => exchanges.of(run.trace, event) ?? []))];
}
