/** A puzzle in a list: how long it is, and whether it was solved. */
import * as strings from '#strings/puzzles.ts';
import { Card } from '../topics/cards.tsx';
import type { OurPuzzle } from './our-puzzles.ts';
import { readSolved } from './solved-puzzles.ts';

/** `kind`: the first words of the card. */
export function PuzzleCard({ puzzle, kind }: { readonly puzzle: OurPuzzle; readonly kind: string }) {
  const { id, title, goal, shortest, address } = puzzle;
  const moves = readSolved().get(id);
  const facts = [kind, strings.countMoves(shortest), ...(moves === undefined ? [] : [strings.yourBest(moves)])];
  return <Card of={`code:${id}`} kind={facts.join(' · ')} title={title} text={goal} opens={address} />;
}
