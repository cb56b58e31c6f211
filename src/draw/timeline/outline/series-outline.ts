/** One outline for all slides of a chapter, so that events keep their places while it builds up. */

import { isLasting } from '../../../story/faults/fault-kinds.ts';
import { placedFaults } from '../faults/fault-clips.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import { contextOf } from './context.ts';
import { markedEvents } from './marked-parts.ts';
import { bare, type Outline, type OutlineOptions, outlineOf, valueNeeds } from './outline.ts';
import { type Part, partOf, type Story, wholeOf } from './parts.ts';

/** More than for one picture, because it includes the room of values, which mostly stand on the hidden future. */
const SQUEEZE = 1.35;
/** The room of a fault on the slide on which it begins, in ems. */
const ONSET = 4;

/** undefined: the chapter does not fit one picture. */
export function seriesOutline(
  story: Story,
  series: readonly Spotlight[],
  { room, clock }: Pick<OutlineOptions, 'room' | 'clock'>,
): Outline | undefined {
  const { run, span } = story;
  const whole = wholeOf(run, span);
  if (whole === undefined) return undefined;
  const lit = series.flatMap((one) => [partOf(run, one, true), markedEvents(run.trace, one)]);
  const values = clock || run.protocol.logicalClock ? [] : series.flatMap(valueNeeds);
  const faults = placedFaults(run.scenario.faults, run.trace).filter(isLasting);
  const onsets = series.map(({ moment }) => moment.at).filter((at) => faults.some((fault) => fault.at === at));
  const required = [
    whole,
    ...story.moments,
    ...lit.map((part) => ({ ...part, needs: [] })),
    bare(onsets.map((at) => ({ from: at, to: at + 0.5, room: ONSET }))),
    bare(values.map((need) => ({ ...need, to: span.to }))),
  ];
  const wanted = [...lit.map(unfavoured), ...series.flatMap((one) => contextOf(run, one, one.moment.at, false))];
  const outline = outlineOf(story, { room, clock, spotlight: undefined, given: { required, wanted } });
  return outline.room <= room * SQUEEZE ? outline : undefined;
}

/** No moment may squeeze the others. */
function unfavoured(part: Part): Part {
  return { ...part, needs: part.needs.map((need) => ({ ...need, isCurrent: false })) };
}
