/** What a node or a lookup waits for, and why the ring survives some faults. */
import { roundedLength } from '../../core/base/words.ts';
import { type Fault, type ProcessId, type RunSoFar, stateIn, type Wait, type World } from '../../core/sim/define.ts';
import { storeClients, tellUnreachable } from '../common/store-clients.ts';
import { stoppedBy } from '../common/store-work.ts';
import { stepsIn } from './messages.ts';
import { node } from './node.ts';

export const { tellClient, clientWait } = storeClients({
  name: ({ args }) => `the lookup of key ${args?.key}`,
  hindrance(call, world) {
    const isLost = stateIn(node, world, call.server)?.successors.length === 0;
    return tellUnreachable(call, world) || (isLost ? `${call.server} has no successor, so it drops lookups.` : '');
  },
});

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(node, world, process);
  if (state === undefined) return clientWait(process, world, trace);
  const { status, contacts, asked, challenger, predecessor } = state;
  if (status === 'joining') return { text: `${process} waits to be told its successor.`, needs: contacts };
  if (asked !== null) return { text: `${process} waits for ${asked} to name its neighbours.`, needs: [asked] };
  if (challenger === null) return undefined;
  return { text: `${process} waits for a sign of life from its predecessor ${predecessor}.`, needs: [predecessor] };
}

export function whyHarmless(fault: Fault, effect: string, world: World, { trace }: RunSoFar): string | undefined {
  if (fault.kind === 'wipe' && stateIn(node, world, fault.process)?.status === 'member')
    return 'In this model, a node with an empty disk gets back the pointers that it had at the start.';
  const stop = stoppedBy(fault);
  if (stop === undefined || effect === 'none') return undefined;
  const skip = stepsIn('successors', trace).find(
    ({ id, at, detail }) =>
      at > world.at &&
      at <= stop.until &&
      detail.before === stop.process &&
      detail.successors.length > 0 &&
      detail.successors[0] !== stop.process &&
      trace.kind(trace.cause(id)) === 'timer',
  );
  return (
    skip && `After ${roundedLength(skip.at - world.at)}, ${skip.process} skips ${stop.process} by its successor list.`
  );
}
