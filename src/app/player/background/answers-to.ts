import { delay, derived, type Job } from '../../../scheduling/derived.ts';
import { logFailure } from '../../../scheduling/scheduler.ts';
import { session } from '../../document/session/session.ts';
import { ask } from './ask.ts';
import type { AnswerTo, InputOf, Question } from './questions.ts';

/** The answers to a question about the session's run without its drag. It is asked once an input has stayed for `delayMs`. */
export function answersTo<Name extends Question>(name: Name, delayMs: number) {
  return derived(async (job: Job<AnswerTo<Name> | undefined>, input: InputOf<Name> & object) => {
    await delay(delayMs, job.signal);
    const { simulation } = session.getState();
    return ask(simulation, name, input, job).catch(logFailure);
  });
}
