/** The lease of a silent holder expires. Writes need the store and the resource. */
import { say } from '#say';
import { exactLength, timeText } from '../../../core/base/words.ts';
import {
  type Fault,
  type FaultedRun,
  ifHarmless,
  majorityNeed,
  silences,
  statesIn,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { playing, storesOf } from '../algorithm/cast.ts';
import { holderMachine } from '../algorithm/holder.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { currentGrant } from './owner.ts';

export const tolerance: Tolerance = {
  despite: ['trust-local-clock', 'no-check-at-store', 'forget-grants', 'never-expire', 'forge-token'],
  ofFault,
  needs: ({ scenario: { processes } }) => {
    const stores = storesOf(processes);
    const rule = (count: number) =>
      `a lease needs ${stores.length > 1 ? `${count}, a majority` : 'the store to grant and renew it'}`;
    return [
      majorityNeed(stores, 'members of the store', rule),
      { among: playing('resource', processes), count: 1, noun: 'resources', rule: 'every write needs it' },
      {
        among: playing('holder', processes),
        count: 1,
        by: stores.length > 1 ? [] : stores,
        noun: 'clients',
        rule: 'a write needs one client with the lease',
      },
    ];
  },
  recoveries: ({ trace }) =>
    stepsIn('grant', trace).flatMap(({ id, at, process, detail }, index, grants) => {
      const expiry = lastStep('expire', trace.prefix(id));
      const former = expiry?.detail.client;
      if (!former || former === detail.client || expiry.id < (grants[index - 1]?.id ?? 0)) return [];
      return {
        at,
        process,
        without: [former],
        text: say`The lease of ${former} expires by itself, and ${detail.client} gets it at ${timeText(at)}.`,
      };
    }),
  ofClock: ({ kind }, { scenario }) =>
    kind === 'skew' &&
    !scenario.flaws.includes('trust-local-clock') &&
    'A skew moves only the time of day, and leases are timed on monotonic clocks, which do not jump.',
};

const UPDATING = ['Fetch', 'Value', 'Write', 'Written'];

function ofFault(fault: Fault, { scenario, trace, world, hit, hitsOnly }: FaultedRun): Why {
  const writes = stepsIn('write', trace).filter(({ detail }) => detail.accepted);
  if (fault.kind === 'duplicate') return undefined;
  const [first] = hit;
  const grant = currentGrant(trace);
  const holder = grant?.detail.client;
  const options = statesIn(holderMachine, world)[0]?.options;
  // The rest is about a lease that began before the fault, and is still in use at the end.
  if (!grant || !holder || !options || grant.at > (first === undefined ? fault.at : trace.at(first))) return undefined;
  const renewal = lastStep('renew', trace, ({ detail }) => detail.client === holder);
  if (renewal === undefined || renewal.at < world.at - options.ttl || renewal.at <= fault.at) return undefined;
  const last = hit.at(-1) ?? 0;
  const expires = !scenario.flaws.includes('never-expire');
  const isBack = 'until' in fault && renewal.at >= (fault.until ?? Infinity);
  const lasts = say`The lease lasts ${exactLength(options.ttl)}`;
  const stopped = silences(fault) ? fault.process : undefined;
  if (stopped === holder)
    return fault.kind !== 'crash' && expires && isBack && say`${lasts}, and ${holder} is back in time to renew it.`;
  const rivals = playing('holder', scenario.processes).filter((id) => id !== holder);
  const rival = rivals.find((id) =>
    stopped ? id === stopped : hit.length > 0 && hit.every((send) => Object.values(endsOf(trace, send)).includes(id)),
  );
  const role = rival && lastStep('role', trace, ({ process, at }) => process === rival && at <= fault.at)?.detail.role;
  if (rival && role !== 'holder' && hit.every((id) => !UPDATING.includes(trace.word(id))))
    return ifHarmless(
      say`${rival} only waits for the lease, and ${holder}, which has it, needs nothing from ${rival}.`,
    );
  if (
    fault.kind === 'drop' &&
    hitsOnly(...UPDATING) &&
    first !== undefined &&
    writes.some(({ id, detail }) => trace.cause(trace.cause(id)) > last && detail.client === holder) &&
    Object.values(endsOf(trace, first)).includes(holder)
  )
    return say`The lease does not depend on the resource, so ${holder} keeps it and goes on with its next update.`;
  const hitsRenewal = hit.some((id) => ['Renew', 'Renewed'].includes(trace.word(id)));
  const hitsStore = hitsRenewal && hitsOnly('Renew', 'Renewed', 'Acquire', 'Deny');
  return (
    hitsStore &&
    expires &&
    renewal.id > last &&
    say`${lasts}, so ${holder} has time to try again, and renews it before it expires.`
  );
}
