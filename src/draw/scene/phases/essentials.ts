/** A picture that stands alone keeps no room for the future, and leaves out bands that its sentence does not need. */

import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { PhaseReader } from '../../../core/scene/phases.ts';
import { triggeringMessage } from '../../../story/find-messages.ts';
import { isPausedOnMoment, type SceneInput } from '../input/scene-input.ts';
import { type Band, readBands } from './bands.ts';

/** So many bands are easy to take in. */
export const BRIEF_BANDS = 5;

/** A sentence without a focus, such as that of a crash, may speak of any message. */
export function showsEssentials(input: SceneInput): boolean {
  return (
    input.standsAlone === true &&
    isPausedOnMoment(input) &&
    input.focus.length + (input.moment?.focus?.notes?.length ?? 0) > 0
  );
}

export function essentialBands(
  { run, world, focus }: SceneInput,
  first: EventId,
  reader: PhaseReader,
  lanes: readonly ProcessId[],
): readonly Band[] {
  const past = run.trace.prefix(world.events);
  const all = readBands(past, first, reader, lanes);
  if (all.length <= BRIEF_BANDS) return all;
  const told = focus.flatMap(({ message }) =>
    message ? [message.send, triggeringMessage(run.trace, message.send)] : [],
  );
  const isNeeded = ({ title, arrows }: Band) =>
    arrows.some(
      ({ send, start, ends }) =>
        told.includes(send.id) ||
        start.badges.length > 0 ||
        ends.some(({ stop }) => !reader.asides?.includes(title) || (stop?.badges.length ?? 0) > 0),
    );
  return readKeptBands(all.filter(isNeeded), past, first, reader, lanes);
}

/** Reads the run again, with only the messages of these bands. */
export function readKeptBands(
  kept: readonly Band[],
  trace: Trace,
  first: EventId,
  reader: PhaseReader,
  lanes: readonly ProcessId[],
): readonly Band[] {
  const sends = new Set(kept.flatMap(({ arrows }) => arrows.map(({ send }) => send.id)));
  const phaseOf: PhaseReader['phaseOf'] = (send) => (sends.has(send.id) ? reader.phaseOf(send) : undefined);
  return readBands(trace, first, { ...reader, phaseOf }, lanes);
}

/** The process has a fault, or the sentence or its focus involves it. */
export function isMentioned({ about, focus, content }: SceneInput, id: ProcessId): boolean {
  return (
    about.processes.includes(id) ||
    focus.some(({ from, to, weight }) => weight !== 'sibling' && (from === id || to === id)) ||
    content.cards.some((card) => card.id === id && card.fault !== undefined)
  );
}
