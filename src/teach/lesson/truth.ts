/** What a run says to a lesson's questions and tasks. Their queries were checked when the lesson was read. */

import { assert } from '../../core/base/assert.ts';
import type { Result } from '../../core/base/result.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { holds, type RunReading, resultOf } from '../../core/scenario/query/ask.ts';
import { eventOf, textOf } from '../../core/scenario/query/find-events.ts';
import { readEvent } from '../../core/scenario/query/read-events.ts';
import { readCondition, readValue } from '../../core/scenario/query/read-query.ts';
import { choiceId } from './ids.ts';
import type { Question, Task } from './lesson.ts';
import { isName, pressNamed } from './press-names.ts';
import { isAllowedBy } from './task-parts.ts';

/** The right answer: the id of a choice, a process, a link as `S1-S2`, the number of an event. undefined: the run gives none. */
export function truthOf(question: Question, run: RunReading): string | undefined {
  if ('choices' in question) {
    const choice = question.choices.find(({ right }) => right === true || (right && isTrue(right, run)));
    return choice && choiceId(choice, question.choices.indexOf(choice));
  }
  if (question.pick === 'event') return selectedBy(question.answer, run)?.toString();
  const value = isName(question.answer) ? question.answer : resultOf(run, checked(readValue(question.answer)));
  return value === undefined ? undefined : pressNamed(question.pick, textOf(value), run);
}

/** The event that a step selects; undefined: this run has none. */
export function selectedBy(query: string, run: RunReading): EventId | undefined {
  return eventOf(run, checked(readEvent(query)));
}

/** `given`: the scenario that the task began with. */
export function isSolved(task: Task, run: RunReading, given: Scenario): boolean {
  return isAllowedBy(task, run.scenario, given) && isTrue(task.solved, run);
}

export function isTrue(query: string, run: RunReading): boolean {
  return holds(run, checked(readCondition(query)));
}

function checked<Value>(read: Result<Value, string>): Value {
  assert(read.ok, 'a lesson that was read has queries that can be read');
  return read.value;
}
