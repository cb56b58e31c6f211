/** Who takes part: one cache, one database, and clients. */
import type { Cast } from '../../toolkit.ts';

export const CACHE = 'K1';
export const DATABASE = 'D1';

export const names = {
  K: 'Cache',
  D: 'Database',
  C1: 'Alice',
  C2: 'Bob',
  C3: 'Carol',
  C4: 'Dave',
  C5: 'Erin',
  C6: 'Frank',
  C: 'Client',
};

export const cast: Cast = {
  kindOf: (process) => (process === CACHE ? 'cache' : 'database'),
  named: () => [CACHE, DATABASE],
  check: (processes) =>
    processes.includes(CACHE) && processes.includes(DATABASE)
      ? undefined
      : `the processes are the cache ${CACHE} and the database ${DATABASE}`,
};
