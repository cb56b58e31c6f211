/** The moments that a deck, handout or film tells, each with the player's sentence. */
import { evenSample } from '../core/base/even-sample.ts';
import type { Pieces } from '../core/base/pieces.ts';
import { passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import { type SentencePart, sentenceParts } from '../draw/sentence.ts';
import type { Moment } from '../story/moments/moment.ts';
import { allMoments, keyMoment } from '../story/moments/moments.ts';

export interface ToldMoment extends Moment {
  readonly sentence: readonly SentencePart[];
}

export interface Storyboard {
  readonly moments: readonly ToldMoment[];
  /** How many of the run's moments are not told. */
  readonly omitted: number;
}

/** Beyond `limit`, it keeps the first moment, the key moment, the outcome, and an even sample between them. */
export function* storyboard(run: Simulation, figure: string | undefined, limit: number): Pieces<Storyboard> {
  const all = yield* allMoments(run);
  const key = yield* keyMoment(run);
  const sample = new Set(evenSample(all, limit - 1));
  const moments: ToldMoment[] = [];
  for (const moment of all.filter((one) => all.length <= limit || one === key || sample.has(one))) {
    moments.push({ ...moment, sentence: sentenceParts(run, passingWorld(run, moment.at), moment, figure) });
    yield;
  }
  return { moments, omitted: all.length - moments.length };
}
