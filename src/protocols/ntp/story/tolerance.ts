import { type FoundStep, type Incident, majorityNeed, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { serversIn } from './corrections.ts';

type Run = Incident<typeof messages, typeof steps>;

export const tolerance: Tolerance = {
  despite: ['step-always', 'trust-one-way', 'trust-first-server'],
  needs: ({ scenario, world }) => {
    if (scenario.flaws.includes('trust-first-server')) return [];
    const servers = serversIn(world);
    const rule = (count: number) =>
      `a correction needs ${servers.length > 1 ? `${count} that agree` : 'the server’s reply'}`;
    const by = scenario.processes.filter((id) => !servers.includes(id));
    return [{ ...majorityNeed(servers, 'time servers', rule), by }];
  },
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { client: (run) => (endWithoutReply('undecided', run) ?? endWithoutReply('adjust', run))?.process } },
    when({ on: 'clock', namedBy: 'adjust.left' }).tolerated(
      'A majority of the servers agrees on another time, so {process} is outvoted.',
    ),
    when({ on: ['loss', 'delay', 'crash', 'pause'] })
      .and((run) => {
        const failed = endWithoutReply('undecided', run);
        return failed && run.later('adjust', failed.process).some(({ id }) => id > failed.id);
      })
      .tolerated(
        '{client} asks again in every round, so a round without enough replies only postpones its correction.',
      ),
    when({ on: ['loss', 'delay', 'crash', 'pause'], unless: ['trust-first-server'] })
      .and((run) => !endWithoutReply('undecided', run))
      .tolerated(
        '{client} waits for the missing reply until its timeout, and then follows the majority that has replied.',
      ),
    when({ on: 'clock', does: 'adjust' }).tolerated(
      '{process} keeps asking for the time, and corrects its clock by the replies.',
    ),
    when({ timer: 'slewEnd', does: 'adjust' }).tolerated(
      '{process} stops one correction early, but measures its remaining error in the next round.',
    ),
  ]),
};

/** The first such end of a round that lacks a reply which the fault has hit, or whose server it has stopped. */
function endWithoutReply(name: 'undecided' | 'adjust', run: Run): FoundStep<unknown> | undefined {
  const { fault, steps, world, hit } = run;
  return run.later(name).find((end) => {
    const poll = steps('poll', end.process).findLast(({ id }) => id < end.id);
    if (poll === undefined) return false;
    const replies = steps('exchange', end.process).filter(({ id }) => poll.id < id && id < end.id);
    const silent = serversIn(world).filter((server) => replies.every(({ detail }) => detail.server !== server));
    if (fault.kind === 'crash' || fault.kind === 'pause') return silent.includes(run.process) && poll.at < run.until;
    const own = hit('Request', 'Reply').filter(({ from, to }) => [from, to].includes(end.process));
    return own.some(
      ({ from, to, payload }) => payload.round === poll.detail.round && (silent.includes(from) || silent.includes(to)),
    );
  });
}
