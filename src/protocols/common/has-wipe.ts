import type { Fault } from '../toolkit.ts';

export function hasWipe(faults: readonly Fault[]): boolean {
  return faults.some(({ kind }) => kind === 'wipe');
}
