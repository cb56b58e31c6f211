import { durationsOnly, isServer, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { absenceExpires, addressExpires } from '../algorithm/cache.ts';
import { AUTHORITY, isResolver } from '../algorithm/cast.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { repeatsQuery, resolver } from '../algorithm/resolver.ts';

export const tolerance: Tolerance = {
  despite: ['ignore-ttl', 'keep-absence', 'ask-once'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ on: 'drift', process: isResolver })
      .and(
        ({ fault, world }) =>
          fault.kind === 'drift' &&
          fault.ppm > 0 &&
          statesIn(resolver, world).every((one) => addressExpires(one) && absenceExpires(one) && repeatsQuery(one)),
      )
      .tolerated('A fast clock only makes {process} drop its cache entries and repeat its queries sooner.'),
    when({ on: 'duplicate', types: ['Query', 'Referral', 'Answer'] }).tolerated(
      'Each query has an id, and the resolver accepts only the first reply with that id.',
    ),
    { provided: ({ process, scenario, send }) => isServer(process, scenario) && !isResolver(process) && send < 0 },
    when({ on: 'wipe', process: (id) => id !== AUTHORITY }).tolerated(
      '{process} stores no addresses, and in this model its referral survives the loss of a disk.',
    ),
    { provided: ({ meanwhile }) => meanwhile('answer').length > 0 },
    {
      provided: ({ sent, process, at, until }) =>
        !sent().some((one) => [one.from, one.to].includes(process) && at <= one.at && one.at <= until),
    },
    when({ on: 'silence' })
      .and(({ meanwhile }) => meanwhile('answer').every(({ detail }) => detail.cached))
      .tolerated('Every lookup in that time is answered from a cache, so nobody asks {process}.'),
    when({ on: 'silence', process: (id) => id !== AUTHORITY }).tolerated(
      'A resolver caches referrals too, so it goes on without asking {process} again.',
    ),
  ]),
};
