/** Keeps a text of several sentences short enough for the player. */
import { joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { withNames } from '../names.ts';
import { originOf } from '../origin.ts';

/** In letters. A gallery run is a slide; any other run may take another line to explain itself. */
const LONGEST = { gallery: 160, other: 280 } as const;

export function isSlide(run: Simulation): boolean {
  const { gallery, isEdited } = originOf(run);
  return gallery !== undefined && !isEdited;
}

/** The first of the wordings that fits, or else the last. Each is a list of sentences. */
export function firstThatFits(run: Simulation, ...wordings: readonly (readonly (string | undefined)[])[]): string {
  const longest = isSlide(run) ? LONGEST.gallery : LONGEST.other;
  const texts = wordings.map(joined);
  return texts.find((text) => withNames(run, text).length <= longest) ?? texts.at(-1) ?? '';
}
