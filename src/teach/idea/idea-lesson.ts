/** A big idea as a lesson without questions, which gives it a presentation, slides and a handout. */
import { printText } from '../../core/scenario/text/print.ts';
import type { Lesson, LessonStep } from '../lesson/lesson.ts';
import { type LoadedRun, loadRun } from './load-run.ts';
import { ourIdeas } from './our-ideas.ts';

/** undefined: there is no such idea. Rejects if a protocol cannot be loaded. */
export async function ideaLesson(id: string): Promise<Lesson | undefined> {
  const idea = ourIdeas.find((one) => one.id === id);
  if (idea === undefined) return undefined;
  const { title, definition, setting, runs, sections, caveat, read } = idea;
  const [first, second] = await Promise.all([loadRun(runs[0]), loadRun(runs[1])]);
  // The runs play as scenes. The other texts may refer to the page's picture.
  const look = { ...(first.show && { show: first.show }), views: [first.history === undefined ? 'scene' : 'history'] };
  const play = (run: LoadedRun): LessonStep => ({
    text: `${run.title}\n\n${run.text}`,
    look: { ...look, at: 0, until: run.at, views: ['scene'] },
  });
  const sourceOf = ({ scenario, protocol }: LoadedRun) =>
    ({ kind: 'text', text: printText(scenario, protocol) }) as const;
  const steps = [
    { text: `${definition}\n\n${setting}`, run: sourceOf(first), look },
    play(first),
    { ...play(second), run: sourceOf(second) },
    ...sections.map(({ heading, text }) => ({ text: `${heading}\n\n${text}`, look })),
  ];
  return { title, source: read.join('; '), level: 'going deeper', steps, recap: `${definition}\n\n${caveat}` };
}
