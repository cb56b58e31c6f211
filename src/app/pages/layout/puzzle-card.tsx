/** A puzzle in a list: how long it is, and whether it was solved. */
import * as strings from '#strings/puzzles.ts';
import type { OurPuzzle } from '../../document/catalog/puzzles/our-puzzles.ts';
import { readSolved } from '../../tools/by-hand/solved-puzzles.ts';
import { Card } from './cards.tsx';

/** `kind`: the first words of the card. */
export function PuzzleCard({ puzzle, kind }: { readonly puzzle: OurPuzzle; readonly kind: string }) {
  const { id, title, goal, shortest, address } = puzzle;
  const moves = readSolved().get(id);
  const facts = [kind, strings.countMoves(shortest), ...(moves === undefined ? [] : [strings.yourBest(moves)])];
  return <Card of={`code:${id}`} kind={facts.join(' · ')} title={title} text={goal} opens={address} />;
}
