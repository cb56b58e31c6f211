/** Keeps a text of several sentences short enough for the player. */
import { asSaid, Said, type Words } from '#say';
import { present } from '../../core/base/assert.ts';
import { joined } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { MAX_DURATION } from '../../core/scenario/limits.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { withNames } from '../names.ts';
import { originOf } from '../origin.ts';

/** In letters. A gallery run is a slide; any other run may take another line to explain itself. */
const LONGEST = { gallery: 160, other: 280 } as const;

/** Whether the run is still the gallery's at this time. */
export function isSlide(run: Simulation, at: TrueTime): boolean {
  return at < originOf(run).firstEditAt;
}

type Wordings = readonly (readonly (Words | undefined)[])[];

/**
 * The first of the wordings that fits, or else the last. Each tells the time `at`. The first tells the most, and the
 * result has its data.
 */
export function fittingAt(run: Simulation, at: TrueTime, ...wordings: Wordings): Said {
  const longest = isSlide(run, at) ? LONGEST.gallery : LONGEST.other;
  const all = wordings.map((parts) => asSaid(joined(parts)));
  const { text, parts } = present(all.find((one) => withNames(run, one).length <= longest) ?? all.at(-1), 'wording');
  return new Said({ ...all[0], text, parts });
}

/** The same for sentences about the whole run. */
export function firstThatFits(run: Simulation, ...wordings: Wordings): Said {
  return fittingAt(run, MAX_DURATION, ...wordings);
}
