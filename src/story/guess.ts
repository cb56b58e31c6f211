/** The key to a question that is asked before a run plays. */
import { holds, type RunReading } from '../core/scenario/query/ask.ts';
import { readCondition } from '../core/scenario/query/read-query.ts';
import type { GalleryTry, GuessQuestion } from '../core/sim/protocol/presentation.ts';

/** The run must have ended. undefined: the condition cannot be read. */
export function isYes(run: RunReading, { yes }: GuessQuestion): boolean | undefined {
  const condition = readCondition(yes);
  return condition.ok ? holds(run, condition.value) : undefined;
}

export function questionOfTry({ ask, yes, decidedAt }: GalleryTry): GuessQuestion | undefined {
  return ask && yes && decidedAt !== undefined ? { ask, yes, decidedAt } : undefined;
}
