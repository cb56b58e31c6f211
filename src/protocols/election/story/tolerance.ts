/** Silence starts an election. */
import { say } from '#say';
import type { Incident, ProcessId, Tolerance } from '../../toolkit.ts';
import { byRank, eventsOfKind, reasonTable, timeText, withStatus } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { leadersAmong, runningNodes } from './work.ts';

const leaderIn = ({ world }: Pick<Incident, 'world'>): ProcessId => leadersAmong(runningNodes(world))[0] ?? '';

export const tolerance: Tolerance = {
  despite: ['wait-too-short'],
  recoveries: ({ trace }) =>
    stepsIn('suspect', trace).map(({ at, process, detail: { leader } }) => ({
      at,
      process,
      without: [leader],
      text: say`${process} gets no answer from its leader ${leader}, and starts an election at ${timeText(at)}.`,
    })),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    // If the receiver handles something else before the copy, that may be news to it.
    when({ on: 'duplicate', hits: 'one' })
      .and(
        ({ trace, send, arrivals: [first, copy] }) =>
          first &&
          copy &&
          !eventsOfKind(trace, 'step').some(
            (id) => trace.lane(id) === trace.to(send) && trace.at(id) > first.at && id < copy.id,
          ),
      )
      .ifHarmless({
        Answer: 'One OK is enough to make a node yield, so a second one changes nothing.',
        Coordinator: 'The copy names the same leader again, so it changes nothing.',
        Ping: 'A ping only asks whether the leader is alive, so a copy changes nothing.',
        Pong: 'The answer only shows that the leader is alive, so a copy changes nothing.',
      }),
    { provided: ({ world }) => leadersAmong(runningNodes(world)).length === 1 },
    { provided: (run) => byRank(withStatus(run.world, 'up', run.scenario.processes)).at(-1) === leaderIn(run) },
    { names: { leader: leaderIn } },
    when({ on: 'restart' }).tolerated('An election picks the highest running node, and that is {leader}.'),
    { provided: (run) => byRank([run.process, leaderIn(run)])[0] !== leaderIn(run) },
    when({ on: 'crash', hits: 'some', namedBy: 'skip.successor' }).tolerated(
      'The ring skips {process}, which does not acknowledge, and goes on with the next node.',
    ),
    when({ on: 'crash', followedBy: 'follow', notNamedBy: 'suspect.leader' }).ifHarmless(
      'These elections count no votes, so {leader} leads without the lower node {process}.',
    ),
  ]),
};
