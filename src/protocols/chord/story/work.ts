/** What a node or a lookup waits for, and why the ring survives some faults. */
import { type ProcessId, type RunSoFar, stateIn, type Wait, type World } from '../../../core/sim/define.ts';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { node } from '../algorithm/node.ts';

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
