/** The lease of a silent holder expires. Writes need the store and the resource. */
import { timeText } from '../../../core/base/words.ts';
import { majorityNeed, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import { playing, storesOf } from '../algorithm/cast.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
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
        text: `The lease of ${former} expires by itself, and ${detail.client} gets it at ${timeText(at)}.`,
      };
    }),
  ofClock: ({ kind }) => tolerated(kind === 'skew' && 'Leases are timed on monotonic clocks, which do not jump.'),
};
