/** What the server is for: each sender keeps getting replies in time. */

import { say } from '#say';
import { servedJobs } from '../../common/served-jobs.ts';
import type { EndedRun, Measure, ProcessId, Tally, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, harmMeasure, stateIn, withStatus } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isPort } from '../algorithm/options.ts';
import { sender } from '../algorithm/sender.ts';

/** Any fault shifts later requests, which changes the totals by about this share. */
const CHANCE = 0.1;

export const NONE_IN_TIME = say`No sender gets a reply in time.`;

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const senders = scenario.processes.filter((id) => !isPort(id));
  const live = senders.length - withStatus(world, 'crashed', senders).length;
  const tell = ({ waiting }: Tally) => {
    if (waiting === 0) return 'Each running sender gets replies in time.';
    if (waiting >= live) return NONE_IN_TIME;
    return say`${count(waiting, 'sender')} ${waiting === 1 ? 'is' : 'are'} not being served in time.`;
  };
  const jobs = servedJobs(world, senders, stepsIn('done', trace));
  return [{ id: 'replies', isOngoing: true, jobs, tell, wait: 'The longest gap between a sender’s replies in time' }];
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  const done = stepsIn('done', trace).length;
  const givenUp = stepsIn('give-up', trace).length;
  const isDown = withStatus(world, 'crashed', ['port']).length > 0;
  return [
    countMeasure('replies', 'The number of replies in time', done, {
      tolerance: CHANCE * done,
      kind: isDown ? 'harm' : 'slower',
      isLessWorse: true,
    }),
    harmMeasure('given-up', 'The number of requests given up', givenUp, { tolerance: CHANCE * givenUp }),
    countMeasure('retries', 'The number of retries', stepsIn('retry', trace).length),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const { open = [] } = stateIn(sender, world, process) ?? {};
  if (open.length === 0) return undefined;
  const doing = open.every(({ resting }) => resting) ? say`waits before it retries` : say`waits for replies to`;
  return { text: say`${process} ${doing} ${count(open.length, 'request')}.`, needs: ['port'] };
}
