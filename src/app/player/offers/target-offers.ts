/** The faults that a process or a link offers. */

import * as faults from '#strings/faults.ts';
import * as strings from '#strings/popover.ts';
import { healAll } from '#strings/tool-bar.ts';
import { lengthText } from '../../../core/base/words.ts';
import type { Fault, ProcessId } from '../../../core/model/scenario.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { coversLink } from '../../../core/sim/network/links.ts';
import { machineFor, promptsOf } from '../../../core/sim/protocol/runtime.ts';
import { delaysOf } from '../../../core/sim/statechart/chart-nodes.ts';
import type { ProcessState } from '../../../core/sim/world.ts';
import { cutsLinks, isInForce } from '../../../draw/scene/input/partitions.ts';
import type { Edit } from '../../../store/edits.ts';
import { withNames } from '../../../story/names.ts';
import { titleOf } from './fault-title.ts';
import { type EditPoint, faultOffer, type Offer, SLOW_BY } from './offer.ts';

const SHORT_PAUSE = 1_000_000;

/**
 * Crash, pause and isolate, in this order. The process's state is the one from when the popover opened, so that Crash
 * does not turn into Restart while it is open.
 */
export function usualFaultOffers(point: EditPoint, { id: process, status }: ProcessState): readonly Offer[] {
  return [crashOffer(point, process, status === 'crashed'), pauseOffer(point, process), isolateOffer(point, process)];
}

/** Crashes the process, or restarts it if it is down. */
export function crashOffer(point: EditPoint, process: ProcessId, isDown = hasCrashed(point, process)): Offer {
  return isDown
    ? restartOffer(point, process)
    : faultOffer(point, strings.crash, { kind: 'crash', process, at: point.at });
}

function hasCrashed({ world }: EditPoint, process: ProcessId): boolean {
  return world.processes.some(({ id, status }) => id === process && status === 'crashed');
}

export function rareFaultOffers(point: EditPoint, { id: process, status, client }: ProcessState): readonly Offer[] {
  const { at, protocol, scenario } = point;
  const brief = strings.forTime(strings.pause, lengthText(SHORT_PAUSE));
  const briefPause = faultOffer(point, brief, { kind: 'pause', process, at, until: at + SHORT_PAUSE });
  const lies = scenario.model.process === 'arbitrary' && !client ? protocol.behaviours : [];
  return [
    ...(status === 'up' && briefPause.note === undefined ? [briefPause] : []),
    ...(client ? [] : [faultOffer(point, strings.wipe, { kind: 'wipe', process, at })]),
    ...(client ? [] : [slowOffer(point, process)]),
    ...endOffers(point, strings.healThePartition, ({ kind }) => kind === 'partition'),
    ...lies.map((behaviour) => {
      const accident = protocol.accidents?.[behaviour];
      const title = accident ? strings.damage(accident) : strings.misbehave(behaviour);
      return faultOffer(point, title, { kind: 'corrupt', process, behaviour, at });
    }),
  ];
}

/**
 * Restarts a process. Where possible this sets the end of the crash fault, so that its clip ends at the restart.
 * Otherwise, as during play by hand, it adds a `restart` fault.
 */
function restartOffer(point: EditPoint, process: ProcessId): Offer {
  const { scenario, world, at } = point;
  const restart = faultOffer(point, strings.restart, { kind: 'restart', process, at });
  const isCrash = isFaultOn('crash', process);
  const active = scenario.faults.filter((one) => isCrash(one) && one.at <= at && (endOf(one) ?? Infinity) > world.at);
  const canEnd =
    restart.obstacle === undefined && !world.isHeld && active.length === 1 && active.every((one) => one.at < world.at);
  return (canEnd && endOffers(point, strings.restart, isCrash)[0]) || restart;
}

export function pauseOffer(point: EditPoint, process: ProcessId): Offer {
  const isPaused = point.world.processes.some(({ id, status }) => id === process && status === 'paused');
  const [resume] = isPaused ? endOffers(point, strings.resume, isFaultOn('pause', process)) : [];
  return resume ?? faultOffer(point, strings.pause, { kind: 'pause', process, at: point.at });
}

export function isolateOffer(point: EditPoint, process: ProcessId): Offer {
  const [reconnect] = endOffers(point, strings.reconnect, isFaultOn('isolate', process));
  return reconnect ?? faultOffer(point, strings.isolate, { kind: 'isolate', process, at: point.at });
}

function slowOffer(point: EditPoint, process: ProcessId): Offer {
  const [speedUp] = endOffers(point, strings.restoreSpeed, isFaultOn('slow', process));
  return speedUp ?? faultOffer(point, strings.slowDown, { kind: 'slow', process, by: SLOW_BY, at: point.at });
}

export function promptOffers(point: EditPoint, { id: process, client }: ProcessState): readonly Offer[] {
  const prompts = client ? [] : promptsOf(point.protocol, process, point.scenario.processes);
  return prompts.map(({ name, title }) =>
    faultOffer(point, withNames(point, title), { kind: 'trigger', process, timer: name, at: point.at }),
  );
}

/** The names of the protocol's timers. The transport's timers are left out, because no fault can fire them. */
export function ownTimers({ protocol }: EditPoint, { id, client }: ProcessState): readonly string[] {
  return [...new Set([...protocol.timers.map(({ name }) => name), ...delaysOf(machineFor(protocol, id, client))])];
}

export function timerOffers(point: EditPoint, state: ProcessState): readonly Offer[] {
  const { id: process, timers } = state;
  const running = point.world.processes.find(({ id }) => id === process)?.timers ?? [];
  const { protocol } = point;
  return ownTimers(point, state)
    .filter((timer) => timers.some(({ name }) => name === timer))
    .map((timer) => {
      const title = protocol.timers.find(({ name }) => name === timer)?.title ?? timer;
      const offer = faultOffer(point, strings.letRunOut(title), { kind: 'trigger', process, timer, at: point.at });
      return running.some(({ name }) => name === timer) ? offer : { ...offer, obstacle: strings.timerHasStopped };
    });
}

/** Cuts the link, or ends the cuts that cover it. */
export function cutOffer(
  point: EditPoint,
  from: ProcessId,
  to: ProcessId,
  title: string = strings.cut,
  bothWays = true,
): Offer {
  const isOnLink = (fault: Fault) =>
    fault.kind === 'cut' && (coversLink(fault, from, to) || (bothWays && coversLink(fault, to, from)));
  const [heal] = endOffers(point, strings.heal, isOnLink);
  return heal ?? faultOffer(point, title, { kind: 'cut', from, to, bothWays, at: point.at });
}

export function linkOffers(point: EditPoint, one: ProcessId, other: ProcessId): readonly Offer[] {
  const oneWay = (from: ProcessId, to: ProcessId) => {
    const title = strings.cutOnly(withNames(point, from), withNames(point, to));
    return faultOffer(point, title, { kind: 'cut', from, to, bothWays: false, at: point.at });
  };
  const separates = (fault: Fault) => {
    const sides = [sideOf(fault, one), sideOf(fault, other)];
    return !sides.includes(-1) && sides[0] !== sides[1];
  };
  return [
    ...endOffers(point, strings.healThePartition, separates),
    cutOffer(point, one, other),
    oneWay(one, other),
    oneWay(other, one),
  ];
}

function isFaultOn(kind: 'crash' | 'pause' | 'isolate' | 'slow', process: ProcessId): (fault: Fault) => boolean {
  return (fault) => fault.kind === kind && fault.process === process;
}

/** The process's group in a partition; −1 if it has none. */
function sideOf(fault: Fault, process: ProcessId): number {
  return fault.kind === 'partition' ? fault.groups.findIndex((group) => group.includes(process)) : -1;
}

/**
 * Ends the active faults that stop or slow a process or a link. Clock faults and Byzantine behaviour stay. Empty if
 * there is nothing to end.
 */
export function healAllOffers(point: EditPoint): readonly Offer[] {
  const canRestart = (process: ProcessId) =>
    point.scenario.model.process !== 'crash-stop' && hasCrashed(point, process);
  return endOffers(point, healAll, (fault) =>
    fault.kind === 'crash'
      ? canRestart(fault.process)
      : cutsLinks(fault) || ['pause', 'slow', 'degrade'].includes(fault.kind),
  );
}

/** Ends all active faults that match. Empty if there is none. */
function endOffers(point: EditPoint, title: string, matches: (fault: Fault) => boolean): readonly Offer[] {
  const active = activeFaults(point).filter(matches);
  const [first] = active;
  if (first === undefined) return [];
  const ofOne = (first.at === point.world.at ? faults.remove : faults.end)(titleOf(point, first));
  return [{ title, label: active.length > 1 ? title : ofOne, edit: endFaults(point, active) }];
}

function activeFaults({ scenario, world }: EditPoint): readonly Fault[] {
  return scenario.faults.filter((fault) => isInForce(fault, world.at));
}

/** Ends the faults at the edit point. A fault that starts at that same time is removed instead. */
export function endFaults({ scenario, world, at }: EditPoint, ending: readonly Fault[]): Edit {
  const indices = ending.map((fault) => scenario.faults.indexOf(fault));
  return (before) => ({
    ...before,
    faults: before.faults.flatMap((fault, index) => {
      if (!indices.includes(index)) return [fault];
      return fault.at === world.at ? [] : [{ ...fault, until: at }];
    }),
  });
}
