/** The paths by which an order can reach a general: who said that who said … what the order is. */
import type { Path } from './messages.ts';
import type { GeneralInput } from './options.ts';

type Listener = Pick<GeneralInput, 'id' | 'processes'>;

/** All paths of `length` generals by which `id` can be told, in the order of the processes. */
export function pathsTo({ id, processes }: Listener, length: number): readonly Path[] {
  const [commander] = processes;
  if (commander === undefined || commander === id) return [];
  let paths: readonly Path[] = [[commander]];
  for (let longer = 1; longer < length; longer += 1)
    paths = paths.flatMap((path) => nextSpeakers({ id, processes }, path));
  return paths;
}

export function nextSpeakers({ id, processes }: Listener, path: Path): readonly Path[] {
  return processes.filter((other) => other !== id && !path.includes(other)).map((other) => [...path, other]);
}
