/** Which replica still lacks which update, and why a fault costs little. */

import type { ProcessId, RunSoFar, Wait, World } from '../../../core/sim/define.ts';
import { type Replication, replicaWait } from '../../common/replication.ts';
import { storeClients } from '../../common/store-clients.ts';
import { payloadAt, requestText, stepsIn, updateText } from '../algorithm/messages.ts';

export const { tellClient, clientWait } = storeClients({ name: (operation) => `“${requestText(operation)}”` });

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  return clientWait(process, world, run.trace) ?? replicaWait(process, world, replicationOf(run));
}

export function replicationOf({ trace, scenario }: RunSoFar): Replication {
  const read = (step: 'update' | 'apply') =>
    stepsIn(step, trace).map(({ process, at, detail: { update } }) => ({
      process,
      at,
      stream: update.origin,
      rank: update.number,
      name: `update ${updateText(update)}`,
    }));
  const merged = stepsIn('merge', trace).flatMap(({ id, process, at }) =>
    Object.entries(payloadAt('State', trace, trace.cause(id))?.seen ?? {}).map(([stream, rank]) => ({
      process,
      at,
      stream,
      rank,
    })),
  );
  return { scenario, updates: read('update'), arrivals: [...read('apply'), ...merged] };
}
