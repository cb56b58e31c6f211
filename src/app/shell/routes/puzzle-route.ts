/** Redirects `#/puzzle/NAME` to the link of that puzzle's scenario. */
import * as strings from '#strings/puzzles.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { readExercise } from '../../../teach/grade/exercise.ts';
import { PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import { brokenPage } from '../../document/open/page.ts';
import { useUi } from '../../document/session/ui.ts';
import type { Route } from './route.ts';

export async function puzzleRoute(hash: string): Promise<Route> {
  const ours = PUZZLES.find(({ address }) => address === hash);
  const exercise = ours && (await readExercise(ours.text));
  if (exercise?.ok !== true) return () => brokenPage(hash, exercise?.error ?? strings.noSuchPuzzle);
  useUi.setState({ figure: undefined });
  return encodeLink(exercise.value.scenario, exercise.value.protocol, { view: 'hand' });
}
