import { isServer, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { isController } from '../algorithm/options.ts';
import { server, stopsServing } from '../algorithm/server.ts';

const ONCE = 'Each change has a number, so a server hands over or takes its keys only once.';

export const tolerance: Tolerance = {
  despite: ['serve-while-moving'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ timer: 'resend' }).tolerated(ONCE),
    when({ on: 'silence', process: isController, hits: 'none' }).ifHarmless(
      '{process} only changes the list of servers, and they serve their keys without it.',
    ),
    {
      provided: ({ hit, scenario }) =>
        hit().every(({ from, to }) => isServer(from, scenario) && isServer(to, scenario)),
    },
    when({ on: 'duplicate' }).tolerated(ONCE),
    { provided: ({ world }) => statesIn(server, world).every((state) => stopsServing(state)) },
    when({ on: 'loss' })
      .and(({ sent, trace, send }) => sent('Move').some(({ at }) => at > trace.at(send)))
      .tolerated(
        'The controller repeats its order until the handover is confirmed, and the old owner keeps its copy until then.',
      ),
  ]),
};
