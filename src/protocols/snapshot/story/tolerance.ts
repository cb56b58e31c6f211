import { wipedAt } from '../../common/past-events.ts';
import { eventsOfKind, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { allTotals } from './totals.ts';

export const tolerance: Tolerance = {
  despite: ['channels-not-recorded', 'late-markers'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    {
      provided: ({ world }) =>
        allTotals(world).every((one) => one.isFinished && one.inAccounts + one.inChannels === one.money),
    },
    when({ on: 'crash', hits: 'none', restarts: true, followedBy: 'finish' })
      .and(
        (run) =>
          wipedAt(run, run.process) < 0 &&
          eventsOfKind(run.trace, 'lost').every((id) => run.trace.lanes[run.trace.to(id)] !== run.process),
      )
      .tolerated(
        '{process} misses no message while it is down, and its disk keeps its balance and all that it has recorded.',
      ),
    { provided: ({ scenario, trace }) => scenario.network.fifo || trace.streams },
    when({ on: 'delay', followedBy: 'finish' }).tolerated(
      'A FIFO channel keeps payments and markers in order, however late they arrive.',
    ),
    when({ on: 'pause', resumes: true, followedBy: 'finish' }).tolerated(
      'The messages wait for {process} in order, and the algorithm has no deadline.',
    ),
  ]),
};
