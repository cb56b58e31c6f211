import { isServer, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: [
    'read-uncommitted',
    'last-writer-wins',
    'release-read-locks',
    'no-validation',
    'no-deadlock-detection',
    'no-predicate-locks',
  ],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'crash', process: isServer, restarts: true })
      .and(({ later, trace, restart }) => later('decide').some(({ id }) => trace.cause(id) === restart))
      .harmful('Only committed transactions survive a crash, so the database rolls back those that were open.'),
    when({ on: 'duplicate' })
      .and(({ type }) => type !== 'Result')
      .tolerated('The database knows each statement by its number, so it does not run the copy.'),
    when({ on: 'drop', types: ['Result'] }).harmful(
      'The database repeats an answer only when {to} times out and asks again.',
    ),
  ]),
};
