/** Names the rules that a run changes or leaves out, below an exported picture. */
import type { Size } from '../core/base/geometry.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { briefDepartures, groupedDepartures } from '../story/departures.ts';
import { type Drawing, layer, placedIn } from './drawing.ts';
import { drawSentence, type SentencePart } from './sentence.ts';
import { rect } from './shapes.ts';
import { FONTS } from './text.ts';

const MARGIN = 4;
const TEXT = { x: 16, y: 10 };
/** From this width on the picture may be projected, and the note has larger text. */
const SLIDE_WIDTH = 1000;
/** A note that would take more of the picture's height is given in brief. */
const LARGEST_SHARE = 0.2;

/** A band for a picture of this size. undefined: the run keeps every rule. */
export function flawNote(run: Pick<Simulation, 'protocol' | 'scenario'>, size: Size): Drawing | undefined {
  const parts = groupedDepartures(run).flatMap(({ label, text }): SentencePart[] => [
    { text: label, color: 'fault' },
    { text: ` ${text} `, color: undefined },
  ]);
  if (parts.length === 0) return undefined;
  const whole = band(parts, size.width);
  if (whole.height <= LARGEST_SHARE * size.height) return whole;
  return band([{ text: briefDepartures(run), color: 'fault' }], size.width);
}

export function withNoteBelow(drawing: Drawing, note: Drawing | undefined): Drawing {
  if (note === undefined) return drawing;
  const area = { x: 0, y: drawing.height, width: drawing.width, height: note.height };
  return { ...drawing, height: drawing.height + note.height, layers: [...drawing.layers, ...placedIn(area, note)] };
}

function band(parts: readonly SentencePart[], width: number): Drawing {
  const texts = drawSentence(parts, TEXT, width - TEXT.x - 3 * MARGIN, {
    ...FONTS.label,
    size: width < SLIDE_WIDTH ? 15 : 18,
  });
  const height = Math.round(Math.max(...texts.map(({ box }) => box.y + box.height)) + TEXT.y);
  const box = { x: MARGIN, y: MARGIN, width: width - 2 * MARGIN, height: height - 2 * MARGIN };
  return { width, height, layers: [layer([rect(box, 8, { fill: 'fault-soft' }), ...texts])] };
}
