/** Any worker can do any task. */
import { say } from '#say';
import { reasonTable, type Tolerance, timeText } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { isWorker, MASTER, MISSED_PINGS } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['keep-lost-maps', 'write-in-place'],
  recoveries: ({ scenario, trace }) =>
    stepsIn('fail', trace)
      .filter(({ detail }) => detail.maps.length === 0 || !scenario.flaws.includes('keep-lost-maps'))
      .map(({ at, process, detail: { worker } }) => {
        const text = say`${process} marks ${worker} as failed at ${timeText(at)}, and any other worker can do its tasks.`;
        return { at, process, without: [worker], text };
      }),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { master: MASTER, missedPings: MISSED_PINGS } },
    when({ timer: 'ping', notFollowedBy: ['fail'] }).tolerated(
      '{master} only checks on its workers sooner, and marks none of them as failed.',
    ),
    when({ on: ['drop', 'delay'], types: ['Ping', 'Pong'], notFollowedBy: ['fail'] }).tolerated(
      '{master} gives a worker up only after {missedPings} missed pings in a row.',
    ),
    when({ on: ['crash', 'pause'], process: isWorker, followedBy: 'end' })
      .and(
        ({ later, sent, process, at }) =>
          later('finish', process).length === 0 && !sent('Region').some((one) => one.from === process && one.at > at),
      )
      .tolerated('Any worker can do any task, so the others finish the job without {process}.'),
    { provided: ({ scenario }) => scenario.options.randomMap !== true },
    when({ on: 'trigger', process: isWorker }).tolerated(
      'A task’s result depends only on its input, not on when it finishes.',
    ),
    when({ on: 'wipe', process: isWorker, namedBy: 'reset.worker' }).tolerated(
      'A map’s output can always be computed again from the input.',
    ),
  ]),
};
