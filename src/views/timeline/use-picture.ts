/** The picture of a view: made at once where that is quick, else in pieces while the one before stands for it. */

import { useCallback, useSyncExternalStore } from 'react';

import { useGrown } from '../ui/use-grown.ts';
import { drawPicture, type Picture, type PictureInput } from './picture.ts';

/** Real ms of one piece. */
const PIECE_MS = 8;

interface Made {
  readonly input: PictureInput;
  readonly picture: Picture;
}

/** undefined: the first is not finished. */
export function usePicture(wanted: PictureInput): Made | undefined {
  const work = useGrown((before: Work | undefined) =>
    // A run may grow faster than it is drawn: what is begun is finished first.
    before !== undefined &&
    (before.input === wanted || (before.made === undefined && hasOnlyGrown(before.input, wanted)))
      ? before
      : goOn({ input: wanted, pieces: drawPicture(wanted), made: undefined, earlier: before?.made ?? before?.earlier }),
  );
  const finish = useCallback(
    (onMade: () => void) => {
      let timer = setTimeout(function piece() {
        if (goOn(work).made === undefined) timer = setTimeout(piece);
        else onMade();
      });
      return () => clearTimeout(timer);
    },
    [work],
  );
  const made = () => work.made ?? work.earlier;
  // Not a state: React would put that off, and draw it in the task of the run's next slice.
  return useSyncExternalStore(finish, made, made);
}

interface Work {
  readonly input: PictureInput;
  readonly pieces: Generator<undefined, Picture>;
  readonly earlier: Made | undefined;
  made: Made | undefined;
}

function goOn(work: Work): Work {
  const end = performance.now() + PIECE_MS;
  while (work.made === undefined && performance.now() < end) {
    const { done, value } = work.pieces.next();
    if (done) work.made = { input: work.input, picture: value };
  }
  return work;
}

function hasOnlyGrown(before: PictureInput, now: PictureInput): boolean {
  return now.window === before.window && now.trace.continues(before.trace);
}
