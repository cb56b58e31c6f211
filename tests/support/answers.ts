import type { RunReading } from '../../src/core/scenario/query/ask.ts';
import { choiceId } from '../../src/teach/lesson/ids.ts';
import type { Question } from '../../src/teach/lesson/lesson.ts';

/** All that can be answered to a question on this run. */
export function answersTo(question: Question, { trace }: RunReading): readonly string[] {
  if ('choices' in question) return question.choices.map(choiceId);
  const { lanes } = trace;
  if (question.pick === 'process') return lanes;
  if (question.pick === 'event') return Array.from({ length: trace.length }, (_, id) => String(id));
  return lanes.flatMap((a, index) => lanes.slice(index + 1).map((b) => `${a}-${b}`));
}
