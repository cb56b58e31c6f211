/** The lease of a silent holder expires. Writes need the store and the resource. */
import { say } from '#say';
import type { EventId, Incident, ProcessId, Tolerance } from '../../toolkit.ts';
import { exactLength, majorityNeed, reasonTable, timeText } from '../../toolkit.ts';
import { playing, storesOf } from '../algorithm/cast.ts';
import { lastStep, type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { currentGrant, ttlAt } from './owner.ts';

type Run = Incident<typeof messages, typeof steps>;

const UPDATING = ['Fetch', 'Value', 'Write', 'Written'] as const;

const holderIn = ({ trace }: Run): ProcessId => currentGrant(trace)?.detail.client ?? '';
const ttlIn = (run: Run): number => ttlAt(run.world, holderIn(run));
const renewalIn = (run: Run) => run.later('renew').findLast(({ detail }) => detail.client === holderIn(run));
const lastHit = ({ hit }: Run): EventId => hit().at(-1)?.id ?? 0;

export const tolerance: Tolerance = {
  despite: ['trust-local-clock', 'no-check-at-store', 'forget-grants', 'never-expire', 'forge-token'],
  needs: ({ scenario: { processes } }) => {
    const stores = storesOf(processes);
    const rule = (count: number) =>
      `a lease needs ${stores.length > 1 ? `${count}, a majority` : 'the store to grant and renew it'}`;
    const [among, by] = [playing('holder', processes), stores.length > 1 ? [] : stores];
    return [
      majorityNeed(stores, 'members of the store', rule),
      { among: playing('resource', processes), count: 1, noun: 'resources', rule: 'every write needs it' },
      { among, count: 1, by, noun: 'clients', rule: 'a write needs one client with the lease' },
    ];
  },
  recoveries: ({ trace }) =>
    stepsIn('grant', trace).flatMap(({ id, at, process, detail }, index, grants) => {
      const expiry = lastStep('expire', trace.prefix(id));
      const former = expiry?.detail.client;
      if (!former || former === detail.client || expiry.id < (grants[index - 1]?.id ?? 0)) return [];
      const text = say`The lease of ${former} expires by itself, and ${detail.client} gets it at ${timeText(at)}.`;
      return { at, process, without: [former], text };
    }),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { ttl: (run) => exactLength(ttlIn(run)), holder: holderIn, rival: rivalIn } },
    when({ on: 'skew', unless: ['trust-local-clock'] }).tolerated(
      'A skew moves only the time of day, and leases are timed on monotonic clocks, which do not jump.',
    ),
    // The rest is about a lease that began before the fault, and is still in use at the end.
    { provided: ({ trace, at, send }) => (currentGrant(trace)?.at ?? Infinity) <= (send < 0 ? at : trace.at(send)) },
    { provided: (run) => (renewalIn(run)?.at ?? -Infinity) >= run.world.at - ttlIn(run) },
    when({ on: ['pause', 'isolate'], unless: ['never-expire'] })
      .and((run) => run.process === holderIn(run) && (renewalIn(run)?.at ?? 0) >= run.until)
      .tolerated('The lease lasts {ttl}, and {process} is back in time to renew it.'),
    { provided: (run) => run.process !== holderIn(run) },
    when({ on: ['silence', 'loss', 'delay'] })
      .and(({ hit }) => hit(...UPDATING).length === 0)
      .ifHarmless('{rival} only waits for the lease, and {holder}, which has it, needs nothing from {rival}.'),
    when({ on: 'drop', types: UPDATING })
      .and((run) => [run.from, run.to].includes(holderIn(run)) && writesAgain(run))
      .tolerated('The lease does not depend on the resource, so {holder} keeps it and goes on with its next update.'),
    when({ on: ['loss', 'delay'], types: ['Renew', 'Renewed', 'Acquire', 'Deny'], unless: ['never-expire'] })
      .and((run) => run.hit('Renew', 'Renewed').length > 0 && (renewalIn(run)?.id ?? 0) > lastHit(run))
      .tolerated('The lease lasts {ttl}, so {holder} has time to try again, and renews it before it expires.'),
  ]),
};

/** The waiting client that the fault stops, or whose messages it hits. */
function rivalIn(run: Run): ProcessId | undefined {
  const { scenario, process, hit, earlier } = run;
  const isHit = (id: ProcessId) => (process ? id === process : hit().every(({ from, to }) => [from, to].includes(id)));
  const rival = playing('holder', scenario.processes).find((id) => id !== holderIn(run) && isHit(id));
  return rival && earlier('role', rival).at(-1)?.detail.role !== 'holder' ? rival : undefined;
}

function writesAgain(run: Run): boolean {
  const writes = run.later('write').filter(({ detail }) => detail.accepted && detail.client === holderIn(run));
  return writes.some(({ id }) => run.trace.cause(run.trace.cause(id)) > lastHit(run));
}
