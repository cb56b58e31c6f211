import { SEEDS } from '../../../teach/practice/addresses.ts';

export function randomSeed(): number {
  const [low, high] = SEEDS;
  return low + Math.floor(Math.random() * (high - low + 1));
}
