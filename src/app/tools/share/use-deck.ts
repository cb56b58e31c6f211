import type { Pieces } from '../../../core/base/pieces.ts';
import { ok, type Result } from '../../../core/base/result.ts';
import type { Style } from '../../../media/illustrator.ts';
import { isExercise } from '../../../media/is-exercise.ts';
import { type Deck, type Format, runSlides } from '../../../media/slides.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { lessonSlides } from './lesson-slides.ts';
import type { PanelProps } from './panel-props.ts';

/** The slides of the shared run or lesson; undefined while they are drawn. */
export function useDeck(props: PanelProps, style: Style, format: Format): Result<Deck, string> | undefined {
  const { run, lesson, linkToStep } = props;
  function* draw(): Pieces<Result<Deck, string>> {
    if (lesson !== undefined) return yield* lessonSlides(lesson, style.theme, format, linkToStep);
    return ok(yield* runSlides(run, style, format, linkerFor(props, style)));
  }
  return useTask([run, lesson, style, format], draw, { priority: 'low' }).value;
}

/** An exercise does not link to its answer. */
export function linkerFor({ run, linkTo }: PanelProps, style: Style): PanelProps['linkTo'] {
  return isExercise(run, style) ? () => undefined : linkTo;
}
