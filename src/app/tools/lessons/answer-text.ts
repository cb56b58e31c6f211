import { timeText } from '../../../core/base/words.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { choiceWithId } from '../../../teach/lesson/ids.ts';
import type { Question } from '../../../teach/lesson/lesson.ts';
import { eventSentence } from '../../../views/inspector/event-sentence.ts';

/** An answer in words. `given` has the form that `truthOf` returns. */
export function answerText(question: Question, given: string, { trace, protocol }: Simulation): string {
  if ('choices' in question) return choiceWithId(question, given)?.text ?? '';
  if (question.pick === 'process') return given;
  if (question.pick === 'link') return given.replace('-', '–');
  const event = Number(given);
  if (event >= trace.length) return '';
  return `${eventSentence(trace, event, protocol)}, ${timeText(trace.at(event))}`;
}
