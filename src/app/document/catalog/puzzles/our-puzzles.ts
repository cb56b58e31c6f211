/** The built-in puzzles. Their files are read as text, so that listing them needs no interpreter. */
import { present } from '../../../../core/base/assert.ts';
import shortest from './shortest.json';

const FILES = import.meta.glob('./*.scenario', { query: '?raw', import: 'default', eager: true });

export const LEVELS = ['easy', 'medium', 'hard'] as const;

const ORDER: Readonly<Record<(typeof LEVELS)[number], readonly string[]>> = {
  easy: ['first-leader', 'second-token', 'overtaken-request', 'forgotten-queue', 'guess-in-doubt', 'two-leaders'],
  medium: ['read-too-early', 'vote-for-anyone', 'forgotten-yes', 'forgotten-decision', 'new-then-old', 'three-logs'],
  hard: ['late-write', 'forgotten-promise', 'second-value', 'cut-at-watermark', 'figure-8'],
};

export interface OurPuzzle {
  readonly id: string;
  readonly level: (typeof LEVELS)[number];
  /** Id of its protocol. */
  readonly topic: string;
  readonly title: string;
  readonly goal: string;
  /** Moves of the shortest solution. A test computes `shortest.json` with the search of `verify`. */
  readonly shortest: number;
  readonly text: string;
  readonly address: string;
}

/** The easiest first. */
export const PUZZLES: readonly OurPuzzle[] = LEVELS.flatMap((level) =>
  ORDER[level].map((id) => {
    const text = present(FILES[`./${id}.scenario`], `puzzle ${id}`);
    const read = (pattern: RegExp) => present(pattern.exec(text)?.[1], `${pattern} in puzzle ${id}`);
    const lengths: Readonly<Record<string, number>> = shortest;
    return {
      ...{ id, level, text, shortest: lengths[id] ?? 0, address: `#/puzzle/${id}` },
      ...{ topic: read(/^(\S+)/), title: read(/^title "(.*)"$/m), goal: read(/^ +text: '(.*)',$/m) },
    };
  }),
);
