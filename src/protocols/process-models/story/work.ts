/** What the counter is for: the client keeps getting true answers, and no acknowledged addition is lost. */

import type { Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, recurringJobs, timeText, withStatus } from '../../toolkit.ts';
import { lastSent, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { counters, keptIn, liesIn, lostAdditions, uncountedIn } from './counts.ts';

export function work(world: World, { scenario, trace }: RunSoFar): readonly Work[] {
  const [, client = ''] = scenario.processes;
  const times = stepsIn('acknowledged', trace).map(({ at }) => at);
  const last = times.at(-1);
  const [down] = withStatus(world, 'crashed', scenario.processes);
  const reason = down && scenario.model.process === 'crash-stop' ? strings.endStopped(down) : undefined;
  const silence = last === undefined ? strings.noAnswer(client) : strings.noAnswerSince(client, timeText(last));
  return [
    {
      id: 'answers',
      isOngoing: true,
      jobs: recurringJobs(times, client).map((job) => ({ ...job, reason })),
      tell: ({ waiting }) => (waiting > 0 ? silence : strings.getsAnswers(client)),
      wait: strings.longestGap,
    },
  ];
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  return [
    harmMeasure('lost-additions', strings.lostCount, lostAdditions(world, run.trace) + uncountedIn(run.trace)),
    harmMeasure('lies', strings.lieCount, liesIn(run)),
    countMeasure('final-count', strings.finalCount, keptIn(world).count),
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const { client } = counters(world);
  if (client === undefined || process === client.server || lastSent('Add', trace)?.payload.number !== client.asked)
    return undefined;
  return { text: strings.awaitsReply(process, client.asked), needs: [client.server] };
}
