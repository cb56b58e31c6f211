/** The knobs of leases; durations in µs. */

import type { OptionsOf, Problem, ProcessId, ProcessInput, Scenario } from '../../toolkit.ts';
import { defineOptions, MS } from '../../toolkit.ts';
import { partOf, storesOf } from './cast.ts';

export const options = defineOptions({
  ttl: {
    title: 'Time to live',
    hint: 'How long a lease lasts if its holder does not renew it. A client with a value of its own is granted leases of that length.',
    perProcess: true,
    usedBy: holders,
    fallback: 1000 * MS,
    min: 10 * MS,
    dial: { from: 100 * MS, to: 3000 * MS, step: 50 * MS },
  },
  renewEvery: {
    title: 'Renewal interval',
    hint: 'How long after a grant or a renewal a holder renews the lease again. For a client with a time to live of its own, it changes in proportion.',
    scalesWith: 'ttl',
    perProcess: true,
    fallback: 400 * MS,
    usedBy: holders,
  },
  retry: {
    title: 'Retry delay',
    hint: 'How long a process waits before it asks for the lease. It picks a random time in this range.',
    perProcess: true,
    fallback: [200 * MS, 400 * MS],
    usedBy: holders,
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a process waits for a reply from the store or the resource.',
    perProcess: true,
    fallback: 150 * MS,
    usedBy: holders,
  },
  interval: {
    title: 'Write interval',
    hint: 'How long a holder waits between two updates.',
    perProcess: true,
    fallback: 250 * MS,
    usedBy: holders,
  },
  work: {
    title: 'Work per update',
    hint: 'How long a holder needs between reading the value and writing it back.',
    perProcess: true,
    fallback: 100 * MS,
    min: 0,
    usedBy: holders,
  },
  hold: {
    title: 'Release after',
    hint: 'How long a process keeps the lease before it releases it; 0: as long as it can.',
    perProcess: true,
    fallback: 0,
    min: 0,
    usedBy: holders,
  },
  margin: {
    title: 'Safety margin',
    hint: 'How long before its lease expires a holder stops writing.',
    perProcess: true,
    fallback: 0,
    min: 0,
    dial: { from: 0, to: 1000 * MS, step: 25 * MS },
    usedBy: holders,
  },
  assumedDrift: {
    title: 'Assumed drift',
    hint: 'How much slower a holder’s clock may run than the clock that judges expiry, in ppm. The holder trusts its lease for that much less.',
    perProcess: true,
    usedBy: holders,
    kind: 'integer',
    unit: 'ppm',
    fallback: 1000,
    min: 0,
    max: 500_000,
  },
  recheck: {
    title: 'Check again before writing',
    hint: 'A holder checks its lease just before it sends its write, not only before it reads.',
    perProcess: true,
    fallback: false,
    usedBy: holders,
  },
  check: {
    title: 'Check at the resource',
    hint: 'What the resource compares: the token of the lease, or the version that the writer has read.',
    fallback: 'token',
    choices: ['token', 'version'],
  },
  update: {
    title: 'Update',
    hint: 'What a holder writes: one more than it has read, or always the same value.',
    fallback: 'increment',
    choices: ['increment', 'idempotent'],
  },
  expiry: {
    title: 'Who judges expiry',
    hint: 'The store ends a lease, or it only offers compare-and-swap and the waiting clients count the time.',
    fallback: 'store',
    choices: ['store', 'clients'],
  },
});

export type LeaseOptions = OptionsOf<typeof options>;
/** What processes are started with. */
export type LeaseInput<Stable = unknown> = ProcessInput<LeaseOptions, Stable>;

export type Terms = Pick<LeaseInput, 'options' | 'optionsByProcess'>;

/** How long this client's leases last. A real client says so in its request, and a real record states it. */
export function ttlOf({ options, optionsByProcess }: Terms, client: ProcessId | null | undefined): number {
  return optionsByProcess?.[client ?? '']?.ttl ?? options.ttl;
}

export function clientsJudge({ options }: { readonly options: { readonly expiry?: unknown } }): boolean {
  return options.expiry === 'clients';
}

export function checkExpiry(scenario: Pick<Scenario, 'processes' | 'options'>): Problem | undefined {
  const isGroup = storesOf(scenario.processes).length > 1;
  return isGroup && clientsJudge(scenario)
    ? { path: 'options.expiry', message: 'can be clients only with a single store, K1' }
    : undefined;
}

function holders({ processes }: Pick<Scenario, 'processes'>): readonly ProcessId[] {
  return processes.filter((id) => partOf(id) === 'holder');
}
