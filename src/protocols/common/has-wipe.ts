import type { Fault } from '../../core/sim/define.ts';

export function hasWipe(faults: readonly Fault[]): boolean {
  return faults.some(({ kind }) => kind === 'wipe');
}
