/** Crashes, pauses and cuts: when they are in force, and how the run gets past them. */
import type { Words } from '#say';
import * as strings from '#strings/why.ts';
import { timeText } from '../../core/base/words.ts';
import type { Fault, TrueTime } from '../../core/model/scenario.ts';
import { inReach } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { linksCutBy } from '../../core/sim/network/links.ts';
import type { Recovery } from '../../core/sim/protocol/tolerance.ts';
import type { World } from '../../core/sim/world.ts';
import { isLostTo } from '../moments/fault-occurrences.ts';
import { isRoutine } from '../notable.ts';
import { tellRepeat } from './messages.ts';

/** A time in which no fault begins or ends. It lasts until the next period. */
export interface Period {
  readonly from: TrueTime;
  readonly world: World;
  /** The world of the run without the new outages; undefined while none of them is in force. */
  readonly usual: World | undefined;
}

/** Each period costs two replays from a keyframe. */
const MAX_PERIODS = 40;

/** From the first of the new `outages` to the end of the run. Empty if they are too many. */
export function periodsOf(run: Simulation, before: Simulation, outages: readonly Fault[]): readonly Period[] {
  const { trace, scenario } = run;
  const changes = eventsOfKind(trace, 'fault').filter(
    (id) => !('message' in (scenario.faults[trace.subject(id)] ?? {})),
  );
  const times = new Set(changes.map((id) => trace.at(id)).filter((time) => outages.some(({ at }) => at <= time)));
  return (times.size > MAX_PERIODS ? [] : [...times]).map((from) => {
    const isInForce = outages.some((fault) => fault.at <= from && from < (endOf(fault) ?? Infinity));
    const usual = isInForce ? passingWorld(before, Math.min(from, before.reached)) : undefined;
    return { from, world: passingWorld(run, from), usual };
  });
}

/** The step that replaces a process which the outage has put out of reach, unless the other run replaces it too. */
export function tellRecovery(
  periods: readonly Period[],
  all: readonly Recovery[],
  others: readonly Recovery[],
): Words | undefined {
  const start = periods[0]?.from ?? 0;
  const [first, ...more] = all.filter(({ at, process, without }) => {
    const { world, usual } = periods.findLast(({ from }) => from <= at) ?? {};
    return world && usual && inReach(world, process, without).length < inReach(usual, process, without).length;
  });
  if (first === undefined) return undefined;
  const isAlike = ({ without }: Recovery) => without.join() === first.without.join();
  const isUsual = others.some((one) => isAlike(one) && Math.abs(one.at - first.at) <= first.at - start);
  return more.every(isAlike) && !isUsual ? first.text : undefined;
}

/** In both runs, nothing is sent to or done by what the outage stops. */
export function tellIdle(run: Simulation, before: Simulation, fault: Fault): Words | undefined {
  const links = linksCutBy(fault, run.trace.lanes);
  const stopped = fault.kind === 'crash' || fault.kind === 'pause' ? fault.process : undefined;
  const isUsed = ({ trace, reached }: Simulation) => {
    const lane = trace.lanes.indexOf(stopped ?? '');
    const end = trace.countAt(endOf(fault) ?? reached);
    for (let id = trace.countAt(fault.at - 1); id < end; id += 1) {
      const kind = trace.kind(id);
      if (['send', 'receive', 'lost'].includes(kind) && (links.includes(trace.subject(id)) || trace.to(id) === lane))
        return true;
      if (
        ['send', 'step', 'invoke'].includes(kind) &&
        trace.lane(id) === lane &&
        (trace === before.trace || trace.word(id) !== 'role')
      )
        return true;
    }
    return false;
  };
  // The acknowledgements of reliable links are not messages.
  if (run.trace.streams || eventsOfKind(run.trace, 'lost').some(isLostTo(run.trace, fault))) return undefined;
  if (isUsed(run) || isUsed(before)) return undefined;
  if (stopped === undefined) return strings.linksAreIdle;
  // A short crash also cancels the timers that would fire after it.
  const stateAt = (at: TrueTime) =>
    passingWorld(before, Math.min(at, before.reached)).processes.find(({ id }) => id === stopped);
  if (fault.kind === 'crash' && fault.until !== undefined && stateAt(fault.at)?.timers.length !== 0) return undefined;
  // The other run may end before a timer shows what the process would do.
  const state = stateAt(before.reached);
  const isSeen =
    before.reached >= Math.min(endOf(fault) ?? Infinity, run.reached) || (state?.timers.length === 0 && !state.client);
  return isSeen && state?.status === 'up' ? strings.isNotNeeded(stopped) : undefined;
}

/** What waited for a paused process is handled, or the first message that was lost is sent again. */
export function tellCatchUp(run: Simulation, fault: Fault): Words | undefined {
  const { trace, reached } = run;
  if (fault.kind !== 'pause') {
    const lost = eventsOfKind(trace, 'lost')
      .filter(isLostTo(trace, fault))
      .map((id) => trace.cause(id));
    const send = lost.find((id) => !isRoutine(run, id)) ?? lost[0];
    return send === undefined ? undefined : tellRepeat(run, send, fault.at);
  }
  const { process, until = Infinity } = fault;
  if (until > reached) return undefined;
  const stateAt = (at: TrueTime) => passingWorld(run, at).processes.find(({ id }) => id === process);
  const hasMail = stateAt(until - 1)?.inbox.length !== 0;
  const resumed = stateAt(until);
  return hasMail && resumed?.status === 'up' && resumed.inbox.length === 0
    ? strings.catchesUp(process, timeText(until))
    : undefined;
}
