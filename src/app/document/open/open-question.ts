import { session } from '../session/session.ts';
import { type QuestionKind, useUi } from '../session/ui.ts';
import { getOpen } from './open.ts';
import { openTab } from './open-tab.ts';
import { usePresenting } from './presenting.ts';

/** Shows "Find a failure", with the inspector if a slide or a lesson hides that. A run with a goal asks for its goal. */
export function openQuestion(wanted?: QuestionKind): void {
  const kind = wanted ?? (session.getState().simulation.scenario.goal === undefined ? 'failure' : 'goal');
  if (getOpen().isPresenting) usePresenting.setState({ details: true });
  openTab('claims');
  useUi.setState({ question: { kind, takesFocus: true }, dialog: undefined, popover: undefined });
}
