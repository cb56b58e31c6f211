/** A majority is enough to lead and to choose. */
import { majorityNeed, reasonTable, successions, type Tolerance } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['first-value', 'leave-holes', 'no-sessions'],
  needs: ({ scenario }) => [majorityNeed(scenario.processes)],
  recoveries: ({ trace }) => successions(stepsIn('lead', trace)),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'duplicate' }).ifHarmless({
      Prepare: 'A promise names its ballot, so a repeated prepare promises nothing new.',
      Promise: 'A candidate counts each server’s promise only once.',
      Accept: 'To accept the same command for the same slot again changes nothing.',
      Accepted: 'The leader counts each server only once for a slot.',
      Chosen: 'A slot is applied only once, however often a server hears that it is chosen.',
    }),
    when({ on: 'duplicate', types: ['Request'], unless: ['no-sessions'] }).ifHarmless(
      'The servers remember each client’s last request, so a repeated command takes effect only once.',
    ),
  ]),
};
