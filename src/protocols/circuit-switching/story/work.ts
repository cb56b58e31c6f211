/** What the line is for: the packets of the call and of the files reach the receiver. */

import { say } from '#say';
import { stoppedJobs } from '../../common/stopped-jobs.ts';
import type { EndedRun, Measure, Tally, Trace, Work, World } from '../../toolkit.ts';
import { count, joined, listOf, meanOf, timeMeasure, withStatus } from '../../toolkit.ts';
import { PHONE, RECEIVER, SWITCH, sendersIn } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { switchIn } from '../algorithm/switch.ts';
import { fileTimes, type Journey, journeysIn } from './journeys.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  // A busy line has a queue at any end. Those packets are not undone work while the switch serves them.
  const isServing = withStatus(world, 'up', [SWITCH]).length > 0;
  const isMoving = ({ status, isStored, from, movedAt = from }: Journey) =>
    status === 'waiting' && (isStored ? isServing : world.at - movedAt <= scenario.network.delay[1]);
  const stopped = stoppedJobs(world, trace, sendersIn(scenario.processes)).map((job) => ({
    ...job,
    sender: job.process,
  }));
  const all = [...journeysIn(trace).filter((one) => !isMoving(one)), ...stopped];
  return ['voice', 'data'].map((id): Work => {
    const isOwn = ({ sender }: { readonly sender: string | undefined }) => (sender === PHONE) === (id === 'voice');
    const silent = stopped.filter(isOwn).flatMap(({ process }) => process ?? []);
    const tell = ({ done, planned }: Tally) => {
      // A stopped sender's job is no packet.
      const sent = planned - silent.length;
      return joined([
        (silent.length === 0 || done < sent) && say`${RECEIVER} got ${done} of ${count(sent, `${id} packet`)}.`,
        silent.length > 0 && say`${listOf(silent)} ${silent.length === 1 ? 'sends' : 'send'} no more packets.`,
      ]);
    };
    return { id, isOngoing: true, jobs: all.filter(isOwn), wait: `The longest delay of a ${id} packet`, tell };
  });
}

/** The share of the slots that carried a packet. Slots also pass while the switch is paused or down. */
export function utilizationOf(world: World, trace: Trace): number {
  const used = stepsIn('forward', trace).length;
  const passed = Math.floor(world.at / switchIn(world).options.slot);
  return used / Math.max(1, passed, used + stepsIn('unused', trace).length);
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  const mean = meanOf(fileTimes(journeysIn(trace), switchIn(world).options.burst));
  return [
    { id: 'utilization', name: 'The utilization of the line', value: utilizationOf(world, trace), unit: 'share' },
    ...(mean !== undefined ? [timeMeasure('file-time', 'The mean time for a file', Math.round(mean))] : []),
  ];
}
