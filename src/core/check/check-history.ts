/** Entry point of the checkers: does a history satisfy a consistency model? */
import { unreachable } from '../base/assert.ts';
import type { EarlierWrite, Operation } from '../model/trace/trace-event.ts';
import { EventualCheck } from './eventual.ts';
import { LinearizableCheck } from './linearizable.ts';
import type { State } from './register.ts';
import { SequentialCheck } from './sequential.ts';
import type { Check, HistoryModel, HistoryVerdict } from './verdict.ts';

export type { HistoryModel };
export const HISTORY_MODELS: readonly HistoryModel[] = ['linearizable', 'sequential', 'eventual'];

/** The default step budget: a few seconds of work. */
const BUDGET = 5_000_000;
/** A hard limit, because each step may cache a configuration of about 100 bytes. */
export const MAX_STEPS = 8_000_000;

/** Each key is a separate register with the initial value `initial`. Only linearizability takes `earlier`. */
export function beginCheck(
  operations: readonly Operation[],
  model: HistoryModel,
  initial: State = null,
  earlier?: readonly EarlierWrite[],
): Check {
  switch (model) {
    case 'linearizable':
      return new LinearizableCheck(operations, initial, earlier);
    case 'sequential':
      return new SequentialCheck(operations, initial);
    case 'eventual':
      return new EventualCheck(operations, initial);
    default:
      return unreachable(model);
  }
}

/** `budget` limits the search steps. If it runs out, the verdict is `undecided`. */
export function checkHistory(
  operations: readonly Operation[],
  {
    model,
    budget = BUDGET,
    earlier,
  }: { readonly model: HistoryModel; readonly budget?: number; readonly earlier?: readonly EarlierWrite[] },
): HistoryVerdict {
  const check = beginCheck(operations, model, null, earlier);
  return check.advance(Math.min(budget, MAX_STEPS)) ?? outOfBudget(check);
}

export function outOfBudget({ steps, progress }: Check): HistoryVerdict {
  return {
    verdict: 'undecided',
    message: `Undecided: ${steps} steps were not enough; ${Math.floor(progress * 100)} % of the operations have their place.`,
  };
}
