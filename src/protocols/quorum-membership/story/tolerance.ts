import type { ProcessId, Tolerance } from '../../toolkit.ts';
import { cutsOneLink, durationsOnly, majorityNeed, reasonTable } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['trust-yourself', 'declare-alone'],
  needs: ({ scenario }) =>
    scenario.flaws.includes('trust-yourself')
      ? []
      : [majorityNeed(scenario.processes, 'nodes', (count) => `a member needs the support of ${count}`)],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { majority: ({ scenario }) => majorityNeed(scenario.processes).count } },
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ timer: 'heartbeat' })
      .and(({ later, process, at }) => later('vote', process)[0]?.at !== at)
      .ifHarmless('An early heartbeat only shows sooner that the node is alive.'),
    when({ on: 'duplicate' }).ifHarmless(
      'Each node counts only once towards a majority, however often its message arrives.',
    ),
    // The ends of the link vote against each other, and no such vote is part of a majority.
    when({ on: 'cut', hits: 'some', unless: 'any flaw' })
      .and(({ fault }) => cutsOneLink(fault))
      .and(({ later, from, to }) => {
        const isEnd = (id: ProcessId) => id === from || id === to;
        const counts = later('declare').some(({ detail }) => isEnd(detail.dead) && detail.voters.some(isEnd));
        return !counts && later('vote').some(({ process, detail }) => isEnd(process) && isEnd(detail.dead));
      })
      .ifHarmless('One cut link brings only one vote against a node, and it takes {majority} to declare it dead.'),
  ]),
};
