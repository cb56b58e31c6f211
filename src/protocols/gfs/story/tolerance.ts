/** Why a fault does or does not hold up an append. */
import { say } from '#say';
import { durationsOnly, isServer, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { allWritten, chunkserver } from '../algorithm/chunkserver.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { isMaster } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['reply-before-secondaries', 'grant-before-expiry', 'no-version'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'skew' }).tolerated(durationsOnly),
    {
      names: {
        use: ({ process }) =>
          isMaster(process) ? say`to time leases and heartbeats` : say`for heartbeats, leases and write timeouts`,
      },
    },
    when({ on: 'drift', process: isServer, notFollowedBy: ['fail', 'refuse', 'retry', 'suspect', 'wait'] })
      .and(({ steps }) => steps('grant').length <= 1)
      .ifHarmless('{process} uses its clock only {use}, and no request fails because of them.'),
    when({ on: 'duplicate', types: ['Write'] }).tolerated(
      'A write names its offset, so a copy of it adds no second record.',
    ),
    when({ on: 'silence', process: isMaster, notFollowedBy: ['locate'] })
      .and(
        ({ sent, later, at }) =>
          sent('Locate').every((one) => one.at < at) && later('appended').length + later('read').length > 0,
      )
      .ifHarmless('Clients cache the list of replicas, and records never pass through the master.'),
    { provided: ({ process, scenario }) => process === '' || (isServer(process, scenario) && !isMaster(process)) },
    {
      provided: ({ world }) =>
        statesIn(chunkserver, world).every((one) => !allWritten(one, { confirmed: 0, secondaries: 1 })),
    },
    when({ on: ['loss', 'delay'] })
      .and(({ hit }) => hit('Push', 'Pushed', 'Write', 'Written').length > 0)
      .harmful('An append succeeds only when every current replica has received and written the record.'),
  ]),
};
