import type { Problem, Result } from '../../core/base/result.ts';
import { formatProblems } from '../../core/scenario/problems.ts';

/** Bad input. `message` is one line; `problems` lists each mistake with its path and, for text, its line. */
export class InputError extends Error {
  override readonly name = 'InputError';
  readonly problems: readonly Problem[];

  constructor(problems: string | readonly Problem[], message?: string) {
    const list = typeof problems === 'string' ? [{ path: '', message: problems }] : problems;
    super(message ?? formatProblems(list));
    this.problems = list;
  }
}

/** A bad option. The message starts with the option's name, so the command line can put `--` before it. */
export class OptionError extends InputError {
  constructor(option: string, message: string) {
    super([{ path: option, message }], message);
  }
}

export function orThrow<Value>(result: Result<Value, string | readonly Problem[]>): Value {
  if (!result.ok) throw new InputError(result.error);
  return result.value;
}

/** The message of a caught value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Reports whatever `work` throws, such as an error of the file system, as bad input. */
export function asInput<Value>(path: string, use: 'read' | 'written', work: () => Value): Value {
  try {
    return work();
  } catch (error) {
    throw error instanceof InputError ? error : new InputError(`${path} cannot be ${use}: ${messageOf(error)}`);
  }
}
