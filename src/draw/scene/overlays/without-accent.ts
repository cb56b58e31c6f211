/** In a run with the value "blue", blue stands for that value alone. What marks this step is then drawn in ink. */

import { hasBlueValue } from '../../../story/moments/labels.ts';
import type { Color } from '../../colors.ts';
import type { Shape } from '../../shapes.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';

const INSTEAD: Partial<Record<Color, Color>> = { accent: 'ink', 'accent-soft': 'line' };

export function withoutAccent(picture: Picture, { run }: SceneInput): Picture {
  if (!hasBlueValue(run.scenario)) return picture;
  const { ground, pointers, labels, cards, focus, flights } = picture;
  return {
    ...picture,
    ground: inInk(ground),
    pointers: inInk(pointers),
    labels: inInk(labels),
    cards: cards.map((card) => ({ ...card, shapes: inInk(card.shapes) })),
    focus: focus.map((one) => ({
      ...one,
      color: instead(one.color),
      arrow: inInk(one.arrow),
      shapes: inInk(one.shapes),
    })),
    flights: flights.map((one) => ({ ...one, arrow: inInk(one.arrow), shapes: inInk(one.shapes) })),
  };
}

function inInk(shapes: readonly Shape[]): readonly Shape[] {
  return shapes.map((shape) =>
    shape.kind === 'text'
      ? { ...shape, fill: INSTEAD[shape.fill] ?? shape.fill }
      : { ...shape, fill: instead(shape.fill), stroke: instead(shape.stroke) },
  );
}

function instead(color: Color | undefined): Color | undefined {
  return color && (INSTEAD[color] ?? color);
}
