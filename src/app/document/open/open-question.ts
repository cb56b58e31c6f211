import { session } from '../session/session.ts';
import { type QuestionKind, useUi } from '../session/ui.ts';
import { getOpen, showLesson } from './open.ts';
import { usePresenting } from './presenting.ts';

/** Shows "Find a failure", with the inspector if a slide or a lesson hides that. A run with a goal asks for its goal. */
export function openQuestion(wanted?: QuestionKind): void {
  const kind = wanted ?? (session.getState().simulation.scenario.goal === undefined ? 'failure' : 'goal');
  const { isPresenting, lesson } = getOpen();
  if (isPresenting) usePresenting.setState({ details: true });
  else if (lesson !== undefined) showLesson({ ...lesson, place: 'lab' });
  useUi.setState({ tab: 'claims', question: { kind, takesFocus: true }, dialog: undefined, popover: undefined });
}
