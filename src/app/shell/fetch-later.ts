/** What is fetched ahead last. It stands apart from `fetch-ahead.ts`, all of whose parts are built into one file. */
import { figureTitles, isOnStage } from '../../protocols/figure-titles.ts';
import { loadFigure } from '../../protocols/figures.ts';
import { session } from './session.ts';

export const LATER_PARTS: readonly (() => Promise<unknown>)[] = [
  () => import('../pages/compare/compare-page.tsx'),
  figuresInHand,
  () => import('../presenter/presenter.tsx'),
];

/** Those of the run in hand that have files of their own. */
async function figuresInHand(): Promise<void> {
  const { protocol } = session.getState().simulation;
  for (const { id } of figureTitles(protocol)) if (!isOnStage(id)) await loadFigure(protocol.id, id);
}
