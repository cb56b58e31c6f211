/** Collects and formats input errors. */

import type { Problem } from '../base/result.ts';
import { oneLine } from '../base/words.ts';
import { MAX_PROBLEMS } from './limits.ts';
import type { Warning } from './validate/option-fit.ts';

/** Keeps the first `MAX_PROBLEMS` problems of one input. */
export interface ProblemList {
  add(path: string, message: string): void;
  readonly found: readonly Problem[];
  /** Undefined if nobody listens. */
  readonly warn: ((warning: Warning) => void) | undefined;
}

export function createProblemList(warn?: ProblemList['warn']): ProblemList {
  const found: Problem[] = [];
  return {
    add(path, message) {
      if (found.length < MAX_PROBLEMS) found.push({ message, path });
    },
    found,
    warn,
  };
}

/** The problem on one line: `line 9: faults[2].process: "S9" is no process of this run (S1…S5)`. */
export function formatProblem({ line, path, message }: Problem): string {
  return `${line === undefined ? '' : `line ${line}: `}${path === '' ? '' : `${path}: `}${message}`;
}

/** Several problems on one line, for the command line or a table cell. */
export function formatProblems(problems: readonly Problem[]): string {
  return oneLine(problems.map(formatProblem).join('; '));
}
