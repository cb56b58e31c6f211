/** Draws a scene with an arrow for all that travels, unless that leaves no room for the words of the sentence. */

import type { SceneInput } from '../input/scene-input.ts';
import { withTravelling } from '../input/travelling-arrows.ts';
import type { Draw, Picture } from '../picture.ts';
import { isAmong } from './with-links.ts';

/** On a link that is too crowded, the other messages become dots. */
export function drawWithTravelling(
  draw: Draw,
  told: SceneInput,
): { readonly input: SceneInput; readonly picture: Picture } {
  const whole = withTravelling(told);
  const picture = draw(whole);
  const crowded = picture.focus.filter(
    ({ lacksWords, weight, isUntold }) => lacksWords && !isUntold && weight !== 'sibling',
  );
  const focus = whole.focus.filter((arrow) => !arrow.isUntold || !isAmong(crowded, arrow));
  if (focus.length === whole.focus.length) return { input: whole, picture };
  const input = { ...whole, focus };
  return { input, picture: draw(input) };
}
