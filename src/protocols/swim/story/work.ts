/** SWIM is there to take each crashed node off every list, and no other node. */

import { say } from '#say';
import { commonValue } from '../../common/common-value.ts';
import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Job, Measure, ProcessId, Trace, Wait, Work, World } from '../../toolkit.ts';
import {
  countMeasure,
  eventsOfKind,
  harmMeasure,
  joined,
  listOf,
  stateIn,
  statesIn,
  tellObstacles,
  timeMeasure,
  withStatus,
} from '../../toolkit.ts';
import { entryOf, hasLeft, othersWith } from '../algorithm/list.ts';
import { member } from '../algorithm/member.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { presentMembers } from '../figures/scene.ts';
import { wrongedIn } from './outcome.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const present = presentMembers(world);
  const down = present.length === 0 ? [] : withStatus(world, 'crashed', scenario.processes);
  const jobs = down.map((id): Job & { readonly id: ProcessId } => {
    const from = trace.at(eventsOfKind(trace, 'crash').findLast((one) => trace.lanes[trace.lane(one)] === id) ?? 0);
    const late = present.filter((one) => entryOf(one, id).status !== 'dead').map((one) => one.id);
    const reason = joined([say`${id} is still listed by ${listOf(late)}.`, tellObstacles(world, undefined, late)]);
    if (late.length > 0) return { id, process: late[0], from, status: 'waiting', reason };
    const until = Math.max(from, lastStep('remove', trace, ({ detail }) => detail.member === id)?.at ?? 0);
    return { id, process: undefined, from, until, status: 'done' };
  });
  const listed = jobs.filter(({ status }) => status === 'waiting').map(({ id }) => id);
  const isRemovedBySome = present.some((one) => listed.some((id) => entryOf(one, id).status === 'dead'));
  const crashes: Work = {
    id: 'crashes',
    jobs,
    wait: 'The time from a crash to the last removal',
    tell: () =>
      listed.length === 0
        ? say`Every member has removed the crashed ${listOf(down)}.`
        : say`${isRemovedBySome ? 'Not every' : 'No'} member has removed the crashed ${listOf(listed)}.`,
  };
  return [crashes, runningWork(world, scenario.processes, 'No node is running.')];
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  return [
    harmMeasure('wrongly-removed', 'The number of nodes that end up alive but removed', wrongedIn(world).length),
    countMeasure('ping-timeouts', 'The number of pings that time out', trace.steps('no-ack').length),
    countMeasure('refutations', 'The number of refutations', trace.steps('refute').length),
    ...firstDetection(world, trace),
    ...rejoining(world, trace),
  ];
}

/** Of the last restart, if its node had been removed and is on every list again. */
function rejoining(world: World, trace: Trace): readonly Measure[] {
  const start = lastStep('announce', trace);
  if (start === undefined || wrongedIn(world).includes(start.process)) return [];
  const end = lastStep('readmit', trace, ({ id, detail }) => id > start.id && detail.member === start.process);
  return end
    ? [timeMeasure('rejoin-time', 'The time from the restart until the node has rejoined', end.at - start.at)]
    : [];
}

/** Of the first crash. The paper counts whole periods, up to that of the first probe (§3.1). */
function firstDetection(world: World, trace: Trace): readonly Measure[] {
  const [crash] = eventsOfKind(trace, 'crash');
  const period = commonValue(statesIn(member, world).map(({ options }) => options.period));
  if (crash === undefined) return [];
  const lane = trace.lane(crash);
  const restart = eventsOfKind(trace, 'restart').find((id) => id > crash && trace.lane(id) === lane) ?? trace.length;
  const firstWait = (name: 'probe' | 'suspect') =>
    stepsIn(name, trace)
      .filter(({ id, detail }) => id > crash && id < restart && detail.member === trace.lanes[lane])
      .slice(0, 1)
      .map(({ at }) => at - trace.at(crash));
  return [
    ...firstWait('suspect').map((wait) =>
      timeMeasure('first-suspicion', 'The time from the crash to a suspicion', wait),
    ),
    ...firstWait('probe').flatMap((wait) =>
      period === undefined
        ? []
        : countMeasure(
            'periods-to-probe',
            'The number of periods until the crashed node is probed',
            Math.floor(wait / period) + 1,
          ),
    ),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(member, world, process);
  if (state === undefined || hasLeft(state)) return undefined;
  const { probe } = state;
  const suspects = othersWith(state, 'suspect');
  const helpers = probe?.helpers?.length ? say`, directly or through ${listOf(probe.helpers)}` : '';
  const text = joined([
    probe !== null && say`${process} waits for an ack from ${probe.target}${helpers}.`,
    suspects.length > 0 && say`${process} suspects ${listOf(suspects)}, and waits for a refutation.`,
  ]);
  return text === ''
    ? undefined
    : { text, needs: [...suspects, ...(probe ? [probe.target, ...(probe.helpers ?? [])] : [])] };
}
