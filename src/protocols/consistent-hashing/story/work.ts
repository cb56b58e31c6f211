/** What a handover waits for, and why it survives some faults. */

import { joined, listOf } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  tellObstacles,
  type Wait,
  type World,
} from '../../../core/sim/define.ts';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { controller } from '../algorithm/controller.ts';
import { isController } from '../algorithm/options.ts';
import { server, serves } from '../algorithm/server.ts';

export const { tellClient, clientWait } = storeClients({
  isServer: (id) => !isController(id),
  hindrance(call, world) {
    const { key } = call.operation;
    const servers = statesIn(server, world);
    const giver = servers.find((one) => one.takers.length > 0 && one.entries.get(key) !== undefined);
    if (giver === undefined || servers.some((one) => serves(one, key))) return tellUnreachable(call, world);
    return joined([
      `No server serves ${key} while it moves.`,
      tellObstacles(world, giver.id, [giver.id, ...giver.takers]),
    ]);
  },
});

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  return handoverWait(process, world) ?? clientWait(process, world, trace);
}

export function handoverWait(process: ProcessId, world: World): Wait | undefined {
  const takers = stateIn(server, world, process)?.takers ?? [];
  if (takers.length > 0) return { text: `${process} waits for ${listOf(takers)} to confirm the keys.`, needs: takers };
  const givers = stateIn(controller, world, process)?.givers ?? [];
  if (givers.length === 0) return undefined;
  const further = givers.map((id) => tellObstacles(world, id, stateIn(server, world, id)?.takers ?? []));
  const why = tellObstacles(world, process, givers) || further.find(Boolean);
  return { text: joined([`${process} waits for ${listOf(givers)} to report the handover done.`, why]) };
}
