/** Redirects `#/puzzle/NAME` to the link of that puzzle's scenario. */
import * as strings from '#strings/puzzles.ts';
import type { Problem } from '../../../core/base/result.ts';
import { encodeLink } from '../../../core/scenario/link.ts';
import { readExercise } from '../../../teach/grade/exercise.ts';
import { PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import { useUi } from '../../document/session/ui.ts';

export async function puzzleAt(hash: string): Promise<{ problems: readonly Problem[]; instead?: string }> {
  const ours = PUZZLES.find(({ address }) => address === hash);
  const exercise = ours && (await readExercise(ours.text));
  if (exercise?.ok !== true) return { problems: [{ path: '', message: exercise?.error ?? strings.noSuchPuzzle }] };
  useUi.setState({ figure: undefined });
  return { problems: [], instead: encodeLink(exercise.value.scenario, exercise.value.protocol, { view: 'hand' }) };
}
