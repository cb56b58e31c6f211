/** The moments that a deck, handout or film tells, each with the player's sentence. */

import { evenSample } from '../core/base/even-sample.ts';
import type { Pieces } from '../core/base/pieces.ts';
import { passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import { runDiagram } from '../draw/diagram/space-time/run-diagram.ts';
import { type SentencePart, sentenceParts } from '../draw/sentence.ts';
import { DIAGRAM_FIGURE } from '../story/figure-titles.ts';
import { placedMarks } from '../story/marks/placed-marks.ts';
import { type Moment, worded } from '../story/moments/moment-type.ts';
import { allMoments, keyMoment } from '../story/moments/moments.ts';
import { plainTitle } from '../story/title.ts';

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
  if (figure === DIAGRAM_FIGURE) return diagramSteps(run, limit);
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

/** The plain diagram gains one event at a time. Its heading is the author's latest sentence, or else the run's title. */
function diagramSteps(run: Simulation, limit: number): Storyboard {
  const { steps } = runDiagram(run);
  const sentences = placedMarks(run).filter(({ kind, isOwn }) => kind === 'say' && isOwn);
  const title = plainTitle(run);
  const moments = evenSample(steps, limit).map((at, index, all): ToldMoment => {
    const ownText = sentences.findLast((one) => one.at <= at || index === all.length - 1)?.text;
    const moment: Moment = {
      at,
      title,
      ownText,
      ...worded(title),
      event: undefined,
      process: undefined,
      weight: 'turn',
    };
    // The stars of a title are no markup.
    if (ownText === undefined) return { ...moment, sentence: [{ text: title, color: undefined }] };
    return { ...moment, sentence: sentenceParts(run, passingWorld(run, at), moment, DIAGRAM_FIGURE) };
  });
  return { moments, omitted: steps.length - moments.length };
}
