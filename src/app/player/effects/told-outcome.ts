import { isPastEnd } from '../../../store/live.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import { useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useIsWatching } from '../picture/watching.ts';

/** Whether the outcome is the player's sentence. Nothing else on the screen repeats it then. */
export function useIsOutcomeTold(): boolean {
  const run = useSimulation();
  const isAtEnd = useWithPlayhead(({ cursor }) => cursor >= run.reached) && !isPastEnd(run);
  const isWatching = useIsWatching();
  const hasSentence = useUi(
    ({ path, figure, hidesNotes }) => !path && !hidesNotes && (isWatching || !isOverview(figure)),
  );
  return isAtEnd && hasSentence;
}
