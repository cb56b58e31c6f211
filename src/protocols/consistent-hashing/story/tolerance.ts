/** Orders are repeated, and neither a spare nor the controller serves a key. */
import {
  type Fault,
  type ProcessId,
  stateIn,
  type Tolerance,
  type Trace,
  tolerated,
  type World,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isController } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';

export const tolerance: Tolerance = {
  ofFault(fault, { scenario, trace, world, hit }) {
    const isServer = (lane: number) => scenario.processes.includes(trace.lanes[lane] ?? '');
    const isHandover = hit.length > 0 && hit.every((id) => isServer(trace.from(id)) && isServer(trace.to(id)));
    const once = 'Each change has a number, so a server hands over or takes its keys only once.';
    if (fault.kind === 'trigger') return tolerated(fault.timer === 'resend' && once);
    if (fault.kind === 'duplicate') return tolerated(isHandover && once);
    if (fault.kind === 'delay')
      return tolerated(
        isHandover && 'A server keeps its copy until the new owner confirms, so a late message only delays the change.',
      );
    if (isHandover)
      return tolerated(
        'The controller repeats its order until the handover is confirmed, and the old owner keeps its copy until then.',
      );
    const text = hit.length === 0 && ofOutage(fault, world, trace);
    return text ? { text, isTolerated: true, isOnlyIfHarmless: true } : undefined;
  },
};

function ofOutage(fault: Fault, world: World, trace: Trace): string | undefined {
  if (fault.kind !== 'crash' && fault.kind !== 'pause' && fault.kind !== 'isolate' && fault.kind !== 'wipe')
    return undefined;
  const { process } = fault;
  if (isController(process))
    return fault.kind === 'wipe'
      ? undefined
      : `${process} only changes the list of servers, and they serve their keys without it.`;
  if (isSpare(process, world, trace)) return `${process} is a spare, so it owns no keys.`;
  const isBack = fault.kind === 'crash' && fault.until !== undefined && fault.until < world.at;
  return isBack && stateIn(server, world, process)
    ? `${process} keeps its keys on disk, and nobody asks for them while it is down.`
    : undefined;
}

function isSpare(process: ProcessId, world: World, trace: Trace): boolean {
  const state = stateIn(server, world, process);
  const lists = stepsIn('change', trace).flatMap(({ detail }) => [detail.before, detail.after]);
  return state !== undefined && [state.change.after, ...lists].every((members) => !members.includes(process));
}
