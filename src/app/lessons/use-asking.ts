/** Tells the views that a question waits for its answer. */
import { useEffect } from 'react';
import type { Question } from '../../lesson/lesson.ts';
import { useUi } from '../shell/ui.ts';

/** While `waiting`, the future is veiled, and what is pressed is an answer where one is to be pressed. */
export function useQuestion(question: Question | undefined, waiting: boolean): void {
  useEffect(() => {
    ask(waiting ? question : undefined);
    return () => useUi.setState({ asking: undefined });
  }, [question, waiting]);
}

/** undefined: no question waits. */
export function ask(question: Question | undefined): void {
  useUi.setState({ asking: question && ('pick' in question ? question.pick : 'choice') });
}
