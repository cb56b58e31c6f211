import { reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { isOutOfBound } from '../claims/claims.ts';

export const tolerance: Tolerance = {
  despite: ['trust-the-first-server'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { provided: ({ later }) => later('accept').length > 0 && !later('accept').some(isOutOfBound) },
    when({ on: 'pause', process: 0 }).tolerated(
      '{process} measures how long each round takes, so the pause does not make its time wrong.',
    ),
    when({ on: 'skew', process: 0, notFollowedBy: ['undecided'] }).tolerated(
      '{process} uses its own time of day only for the range check, and enough answers still pass it.',
    ),
    {
      names: { client: ({ scenario }) => scenario.processes[0], all: ({ scenario }) => scenario.processes.length - 1 },
    },
    when({ on: 'corrupt', namedBy: 'correct.server', notFollowedBy: ['undecided'] })
      .and(({ fault }) => fault.kind === 'corrupt' && fault.behaviour === 'flip-bit')
      .tolerated('The Hamming code corrects one flipped bit, so {client} can still use the answers of {process}.'),
    { names: { fewest: ({ steps }) => Math.min(...steps('accept').map(({ detail }) => detail.servers.length)) } },
    {
      provided: ({ steps, process, scenario }) => steps('undecided').length === 0 && process !== scenario.processes[0],
    },
    when({ on: ['loss', 'delay', 'degrade', 'pause', 'slow', 'corrupt', 'clock'], unless: 'any flaw' })
      .and(({ scenario }) => scenario.processes.length > 3)
      .and(({ later, scenario }) =>
        later('accept').some(({ detail }) => detail.servers.length < scenario.processes.length - 1),
      )
      .tolerated('{client} needs only a majority, and in every round at least {fewest} of {all} servers agree.'),
  ]),
};
