/** What takes long to make: made at once where that is quick, else in pieces while the one before stands for it. */
import { useCallback, useSyncExternalStore } from 'react';
import type { Pieces } from '../../base/pieces.ts';
import { useGrown } from './use-grown.ts';

/** Real ms of one piece. */
const PIECE_MS = 8;

interface Made<Input, Value> {
  readonly input: Input;
  readonly value: Value;
}

/**
 * The last that was finished, and what of; undefined: none yet. `wanted` is compared by identity. A run may grow faster
 * than it is read: where the input `hasOnlyGrown`, what is begun is finished first.
 */
export function usePieces<Input, Value>(
  wanted: Input,
  make: (input: Input) => Pieces<Value>,
  hasOnlyGrown?: (before: Input, now: Input) => boolean,
): Made<Input, Value> | undefined {
  const work = useGrown((before: Work<Input, Value> | undefined) =>
    before !== undefined &&
    (before.input === wanted || (before.made === undefined && hasOnlyGrown?.(before.input, wanted)))
      ? before
      : goOn({ input: wanted, pieces: make(wanted), made: undefined, earlier: before?.made ?? before?.earlier }),
  );
  const finish = useCallback(
    (onMade: () => void) => {
      let timer = setTimeout(function piece() {
        // The last piece and the drawing of what it made do not share a task either.
        if (work.made !== undefined || work.failure !== undefined) return onMade();
        goOn(work);
        timer = setTimeout(piece);
      });
      return () => clearTimeout(timer);
    },
    [work],
  );
  const made = () => {
    // Thrown where a boundary can tell of it, not in a timer.
    if (work.failure !== undefined) throw work.failure;
    return work.made ?? work.earlier;
  };
  // Not a state: React would put that off, and draw it in the task of the run's next slice.
  return useSyncExternalStore(finish, made, made);
}

interface Work<Input, Value> {
  readonly input: Input;
  readonly pieces: Pieces<Value>;
  readonly earlier: Made<Input, Value> | undefined;
  made: Made<Input, Value> | undefined;
  failure?: unknown;
}

function goOn<Input, Value>(work: Work<Input, Value>): Work<Input, Value> {
  const end = performance.now() + PIECE_MS;
  try {
    while (work.made === undefined && performance.now() < end) {
      const { done, value } = work.pieces.next();
      if (done) work.made = { input: work.input, value };
    }
  } catch (error) {
    work.failure = error;
  }
  return work;
}
