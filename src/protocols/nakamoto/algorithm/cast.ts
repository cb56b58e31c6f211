/** Who takes part: miners, who own one coin each, and perhaps a shop. */
import type { Cast, ProcessId } from '../../toolkit.ts';

export const SHOP = 'S1';
const MINERS = ['M1', 'M2', 'M3', 'M4', 'M5', 'M6'];

export const names = { M1: 'Alice', M2: 'Bob', M3: 'Carol', M4: 'Dave', M5: 'Eve', M6: 'Frank', S: 'Shop' };

export function isMiner(process: ProcessId): boolean {
  return MINERS.includes(process);
}

/** The first letter of its name. */
export function initialOf(miner: ProcessId): string {
  return 'ABCDEF'.charAt(MINERS.indexOf(miner));
}

export const cast: Cast = {
  kindOf: (process) => (isMiner(process) ? 'miner' : 'shop'),
  named: (count) => [...MINERS.slice(0, count - 1), SHOP],
  check: (processes) =>
    processes.every((id) => isMiner(id) || id === SHOP) ? undefined : 'the miners are M1 to M6, and the shop is S1',
};
