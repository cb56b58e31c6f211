import { showView, useUi } from '../session/ui.ts';
import { getOpen, showLesson } from './open.ts';

/** Shows a tab of the inspector, also in place of a lesson's text. */
export function openTab(tab: string): void {
  const { isPresenting, lesson } = getOpen();
  if (lesson !== undefined && !isPresenting) {
    useUi.setState({ shownOnly: undefined });
    showLesson({ ...lesson, place: 'lab' });
  }
  showView(tab);
}
