/** Opens the views and sets the selection that a lesson step asks for. */
import type { LessonStep } from '../../../teach/lesson/lesson.ts';
import { selectedBy } from '../../../teach/lesson/truth.ts';
import { session } from '../../document/session/session.ts';
import { showView } from '../../document/session/ui.ts';
import { whenWhole } from '../../document/session/when-whole.ts';

export function pointTo({ look, question }: LessonStep): void {
  // Processes and links are picked in the scene, so it must be visible.
  const pick = question !== undefined && 'pick' in question ? question.pick : undefined;
  if (pick === 'process' || pick === 'link') showView('scene');
  else for (const view of [...(look.views ?? [])].reverse()) showView(view);
  // The State tab shows the selected process.
  const { lanes } = session.getState().simulation.trace;
  const wantsState = pick === undefined && look.views?.includes('state') === true;
  const process = wantsState ? look.highlight?.find((one) => lanes.includes(one)) : undefined;
  session.select(process === undefined ? undefined : { kind: 'process', process });
  const query = look.event;
  if (query === undefined) return;
  whenWhole((run) => {
    const event = selectedBy(query, run);
    if (event !== undefined) session.select({ kind: 'event', event });
  });
}
