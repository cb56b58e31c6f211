/** Draws a scene with an arrow for every message in flight, as long as the sentence's own labels still fit. */

import type { SceneInput } from '../input/scene-input.ts';
import { withTravelling } from '../input/travelling-arrows.ts';
import type { Draw, Picture } from '../picture.ts';
import { isAmong } from './with-links.ts';

/** If one of the sentence's labels does not fit, the other messages on its link are drawn as dots instead. */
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
