/** The client is there to learn the time, round after round. */

import { say, type Words } from '#say';
import { retriedJobs, runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Measure, ProcessId, RunSoFar, Scenario, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, eventsOfKind, harmMeasure, stateIn, timeMeasure, timeText } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isIntact, isMajority, isPlausible, timeProcess } from '../algorithm/process.ts';
import { isOutOfBound } from '../claims/claims.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const [client = ''] = scenario.processes;
  const asks = eventsOfKind(trace, 'timer').filter((id) => trace.word(id) === 'interval');
  const jobs = retriedJobs(world, trace, client, asks, trace.steps('accept'));
  const times: Work = {
    id: 'times',
    isOngoing: true,
    jobs,
    wait: 'The longest wait for a time',
    tell: ({ waiting, done }) =>
      waiting > 0
        ? say`${client} has got no time since it asked at ${timeText(jobs.at(-1)?.from ?? 0)}.`
        : say`${client} accepted a time in ${count(done, 'round')}.`,
  };
  return [times, runningWork(world, [client], 'Nobody asks for the time any more.')];
}

export function measures(_: World, { trace }: EndedRun): readonly Measure[] {
  const accepted = stepsIn('accept', trace);
  const errors = accepted.filter(isOutOfBound).map(({ at, detail }) => Math.abs(detail.time - at));
  return [
    harmMeasure('wrong-times', 'The number of wrong times accepted', accepted.filter(isOutOfBound).length),
    timeMeasure('largest-error', 'The largest error of a wrong time', Math.max(0, ...errors), { kind: 'harm' }),
    countMeasure('accepted-times', 'The number of rounds with an accepted time', accepted.length),
    countMeasure(
      'filtered-answers',
      'The number of answers filtered out',
      trace.steps('reject').length + trace.steps('outvote').length,
    ),
    countMeasure('used-answers', 'The number of answers used', accepted.flatMap(({ detail }) => detail.servers).length),
  ];
}

export function whyUndecided(answers: number, { processes }: Scenario): Words {
  const servers = processes.length - 1;
  if (answers === 0) return say`No valid answer came in time.`;
  const valid = say`${answers} of ${servers} servers gave a valid answer in time`;
  return 2 * answers <= servers
    ? say`Only ${valid}, which is not a majority.`
    : say`${valid}, but fewer than ${Math.floor(servers / 2) + 1} agreed.`;
}

export function waitsFor(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const { servers = [], offers = [], isCollecting } = stateIn(timeProcess, world, process) ?? {};
  const [failed] = stepsIn('undecided', trace, { process, latest: 1 });
  if (failed !== undefined && trace.steps('accept', failed.id).length === 0)
    return {
      text: say`The round that ended at ${timeText(failed.at)} failed. ${whyUndecided(failed.detail.answers, scenario)}`,
      assumes: [isIntact, isPlausible, isMajority],
      plain: say`The round that ended at ${timeText(failed.at)} failed.`,
      needs: servers,
    };
  const text = say`${process} has ${count(offers.length, 'valid answer')}, and decides when its timeout ends.`;
  return isCollecting
    ? {
        text,
        assumes: [isIntact, isPlausible],
        needs: servers.filter((id) => !offers.some(({ server }) => server === id)),
      }
    : undefined;
}
