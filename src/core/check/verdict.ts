/** The result of checking a history. */

export type HistoryModel = 'linearizable' | 'sequential' | 'eventual';

/** An operation's linearization point, in the history's unit of time. */
export interface Point {
  /** Index into the history. */
  readonly operation: number;
  readonly at: number;
}

export type HistoryVerdict =
  | {
      readonly verdict: 'holds';
      /** An order that explains every response; empty for models without a single order. */
      readonly order: readonly Point[];
      readonly message: string;
    }
  | {
      readonly verdict: 'violated';
      /** The longest valid partial orders found. */
      readonly longest: readonly (readonly Point[])[];
      /** The operations that cannot be ordered, as indices into the history. The unexplained one is last. */
      readonly conflict: readonly number[];
      readonly message: string;
    }
  | { readonly verdict: 'undecided'; readonly message: string };

/** A violation without a partial order to show. `why` completes a sentence such as "Not linearizable: ". */
export function violation(model: HistoryModel, conflict: readonly number[], why: string): HistoryVerdict {
  const name = {
    linearizable: 'linearizable',
    sequential: 'sequentially consistent',
    eventual: 'eventually consistent',
  };
  return violatedBy(conflict, `Not ${name[model]}: ${why}`);
}

export function violatedBy(conflict: readonly number[], message: string): HistoryVerdict {
  return { verdict: 'violated', longest: [], conflict, message };
}

export function undecided(why: string): HistoryVerdict {
  return { verdict: 'undecided', message: `Undecided: ${why}.` };
}

/** An incremental check. The caller can cancel it, show its progress or limit its steps. */
export interface Check {
  /** Runs up to `steps` more steps; undefined if there is no verdict yet. */
  advance(steps: number): HistoryVerdict | undefined;
  /** A rough estimate in [0, 1], for a progress bar. */
  readonly progress: number;
  readonly steps: number;
}
