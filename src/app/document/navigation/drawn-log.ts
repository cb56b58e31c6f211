/** Opens an imported log as a diagram. The run's lineage is stored, so that the page can offer to return to the log. */
import { create } from 'zustand';
import type { LogDiagram } from '../../../media/log/log-diagram.ts';
import { problemText } from '../../../store/in-english.ts';
import type { Lineage } from '../../../store/lineage.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { session } from '../session/session.ts';
import { openText } from './open-text.ts';

export const useDrawnLog = create<{ readonly lineage: Lineage | undefined }>(() => ({ lineage: undefined }));

export async function openLogDiagram({ text }: LogDiagram): Promise<void> {
  const [problem] = await openText(text, { view: DIAGRAM_FIGURE });
  if (problem === undefined) useDrawnLog.setState({ lineage: session.getState().lineage });
  else session.tell(problemText(problem));
}
