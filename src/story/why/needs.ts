/** Counts the processes that an outage leaves, against those that the protocol needs. */
import { areSameWords, type Words } from '#say';
import * as strings from '#strings/why.ts';
import { timeText } from '../../core/base/words.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { inReach, isCut, withStatus } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Need } from '../../core/sim/protocol/tolerance.ts';
import type { World } from '../../core/sim/world.ts';
import { leadingRole } from '../leading-role.ts';
import type { Period } from './outages.ts';

/** The longest time in which too few are left, although the other run has enough. */
export function tellShortage(
  { trace }: Simulation,
  periods: readonly Period[],
  needs: readonly Need[],
): Words | undefined {
  const start = periods[0]?.from ?? Infinity;
  const losses = eventsOfKind(trace, 'lost').filter((id) => trace.at(id) >= start);
  const hindered = new Set(losses.flatMap((id) => [trace.lanes[trace.from(id)], trace.lanes[trace.to(id)]]));
  const shortages = needs.flatMap((declared) => {
    // A process that asks nobody lacks nothing.
    const need = declared.by ? { ...declared, by: declared.by.filter((id) => hindered.has(id)) } : declared;
    const lacks = periods.map(({ world }) => lackIn(world, need));
    return periods.flatMap(({ from, world, usual }, index) => {
      const lack = lacks[index];
      if (!lack || !usual || lackIn(usual, need) || hasOneWayCut(world)) return [];
      const end = periods.find((_, later) => later > index && !lacks[later]);
      const change = periods.find((_, later) => later > index && !areSameWords(lacks[later], lack));
      const length = (end?.from ?? Number.MAX_SAFE_INTEGER) - from;
      const time = timeText(from);
      if (change !== end || lacks[index - 1]) return { length, text: strings.lacksAt(time, lack, need.rule) };
      const text = end
        ? strings.lacksBetween(time, timeText(end.from), lack, need.rule)
        : strings.lacksFrom(time, lack, need.rule);
      return { length, text };
    });
  });
  return shortages.sort((a, b) => b.length - a.length)[0]?.text;
}

function lackIn(world: World, { among, count, by, noun }: Need): Words | undefined {
  const running = withStatus(world, 'up', among);
  const all = among.length;
  const except = (ids: readonly ProcessId[]) => among.filter((id) => !ids.includes(id));
  if (running.length < count)
    return count === all
      ? strings.areStopped(except(running), all - running.length)
      : strings.fewRun(running.length, all, noun);
  if (by === undefined) {
    const most = Math.max(...running.map((id) => inReach(world, id, among).length));
    return most < count ? strings.fewConnected(most, all, noun) : undefined;
  }
  const process = withStatus(world, 'up', by).find((id) => inReach(world, id, among).length < count);
  if (process === undefined) return undefined;
  const reached = inReach(world, process, among);
  return count === all
    ? strings.isCutOff(process, except(reached))
    : strings.reachesFew(process, reached.length, all, noun);
}

/** The fewest that are left while the outages last, if every need is met all that time. */
export function tellEnough(periods: readonly Period[], needs: readonly Need[]): Words | undefined {
  const inForce = periods.flatMap(({ world, usual }) => (usual ? { world, usual } : []));
  const size = (world: World, need: Need) => remainderIn(world, need).group.length;
  if (inForce.some(({ world }) => hasOneWayCut(world) || needs.some((need) => size(world, need) < need.count)))
    return undefined;
  const need = needs.find((one) => inForce.some(({ world, usual }) => size(world, one) < size(usual, one)));
  return (
    need &&
    inForce.map(({ world }) => remainderIn(world, need)).sort((a, b) => a.group.length - b.group.length)[0]?.text
  );
}

/** The outage begins by stopping a leader, or by leaving it too few. That others remain then explains nothing. */
export function hitsLeader({ protocol }: Simulation, [first]: readonly Period[], needs: readonly Need[]): boolean {
  if (first?.usual === undefined) return false;
  const { world, usual } = first;
  const canLead = (when: World, id: ProcessId) =>
    withStatus(when, 'up', [id]).length > 0 &&
    needs.every(
      ({ among, count, by }) => !among.includes(id) || inReach(when, id, by?.length ? by : among).length >= count,
    );
  const role = leadingRole(protocol)?.id;
  return usual.processes.some(
    ({ id, snapshot }) =>
      role && protocol.describe(snapshot).role === role && canLead(usual, id) && !canLead(world, id),
  );
}

interface Remainder {
  readonly group: readonly ProcessId[];
  readonly text: Words;
}

function remainderIn(world: World, { among, count, by, noun, rule }: Need): Remainder {
  const running = withStatus(world, 'up', among);
  const reaches = withStatus(world, 'up', by ?? among)
    .map((process) => ({ process, group: inReach(world, process, among) }))
    .sort((a, b) => a.group.length - b.group.length);
  const [worst] = reaches;
  const ignoresCuts = count === 1 && by === undefined && running.length < among.length;
  if (worst === undefined || worst.group.length === running.length || ignoresCuts)
    return { group: running, text: strings.remain(running.length, among.length, noun, rule) };
  if (by) return { ...worst, text: strings.stillReaches(worst.process, worst.group.length, among.length, noun, rule) };
  const { group = [] } =
    reaches.findLast((one) => one.group.every((id) => inReach(world, id, one.group).length === one.group.length)) ?? {};
  return {
    group,
    text: count === 1 ? strings.despiteCut(rule) : strings.stayConnected(group.length, among.length, noun, rule),
  };
}

function hasOneWayCut(world: World): boolean {
  return world.links.some(({ cut, from, to }) => cut && !isCut(world, to, from));
}
