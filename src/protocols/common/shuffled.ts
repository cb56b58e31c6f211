import { hash, type ProcessId } from '../toolkit.ts';

/** The processes in a random order, drawn at `address`. Leaving one out does not change the order of the others. */
export function shuffled(seed: number, address: string, processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes
    .map((id) => ({ id, rank: hash(seed, `${id}/`, address) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ id }) => id);
}
