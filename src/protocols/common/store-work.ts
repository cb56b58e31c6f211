/** Work and measures that replicated data stores share. */
import type { Words } from '#say';
import { countWhile, type Operation, type ProcessId, type Trace, type Work, type World } from '../toolkit.ts';

export interface Outage {
  /** "Writes are blocked at the end." */
  readonly text: Words;
  readonly reason?: Words | undefined;
}

/** Being in service at the end, whether or not a client still asks. An outage that ends by itself does not count. */
export function serviceWork({ at }: World, outage: Outage | undefined): Work {
  return {
    id: 'service',
    isOngoing: true,
    jobs: [
      { id: 'service', process: undefined, from: at, status: outage ? 'waiting' : 'done', reason: outage?.reason },
    ],
    tell: () => outage?.text ?? 'The system is in service at the end.',
    wait: 'The outage',
  };
}

export function isUp({ processes }: World, process: ProcessId): boolean {
  return processes.some(({ id, status }) => id === process && status === 'up');
}

/** Reads of a value that a finished write had replaced before they began. Keys with other operations are skipped. */
export function countStaleReads({ operations }: Trace): number {
  const byKey = new Map<string, Operation[]>();
  for (const one of operations) byKey.get(one.key)?.push(one) ?? byKey.set(one.key, [one]);
  return [...byKey.values()]
    .filter((all) => all.every(({ op }) => op === 'read' || op === 'write'))
    .reduce((sum, all) => sum + countStale(all), 0);
}

function countStale(operations: readonly Operation[]): number {
  const endOf = (one: Operation) => one.return ?? Number.MAX_SAFE_INTEGER;
  const writes = operations.filter(({ op }) => op === 'write').sort((a, b) => endOf(a) - endOf(b));
  const ends = new Map<unknown, number>(writes.map((one) => [one.value, endOf(one)]));
  const latestStarts = [-1];
  for (const { invoke } of writes) latestStarts.push(Math.max(invoke, latestStarts.at(-1) ?? -1));
  return operations.filter(({ client, op, status, invoke, result }) => {
    // A client’s next operation can begin in the instant in which its write ends.
    const finished = countWhile(writes, (write) => endOf(write) < invoke + Number(write.client === client));
    return op === 'read' && status === 'ok' && (latestStarts[finished] ?? -1) >= (ends.get(result) ?? 0);
  }).length;
}
