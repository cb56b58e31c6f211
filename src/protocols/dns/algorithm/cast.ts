/** Who takes part: resolvers `R1…`, and a name server for each step of a lookup: the root, `com`, and the authority. */
import type { Cast, ProcessId } from '../../toolkit.ts';

export const ROOT = 'root';
export const TOP_LEVEL = 'com';
export const AUTHORITY = 'auth';
const SERVERS: readonly ProcessId[] = [ROOT, TOP_LEVEL, AUTHORITY];

export function isResolver(process: ProcessId): boolean {
  return process.startsWith('R');
}

export const cast: Cast = {
  kindOf: (process) => (isResolver(process) ? 'resolver' : 'nameServer'),
  named: (count) => [
    ...Array.from({ length: Math.max(1, count - SERVERS.length) }, (_, index) => `R${index + 1}`),
    ...SERVERS,
  ],
  check(processes) {
    if (!SERVERS.every((server) => processes.includes(server)))
      return `a lookup needs its name servers: ${SERVERS.join(', ')}`;
    if (!processes.every((process) => isResolver(process) || SERVERS.includes(process)))
      return `besides ${SERVERS.join(', ')} there are only resolvers, such as R1`;
    return processes.some(isResolver) ? undefined : 'a lookup needs a resolver, such as R1';
  },
};
