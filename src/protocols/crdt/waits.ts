/** Which replica still lacks which update, and why a fault costs little. */

import type { Fault, ProcessId, RunSoFar, Wait, World } from '../../core/sim/define.ts';
import { type Replication, replicaWait, whyStillAvailable } from '../common/replication.ts';
import { typeHitBy } from '../common/request-words.ts';
import { storeClients } from '../common/store-clients.ts';
import { payloadAt, requestText, stepsIn, updateText } from './messages.ts';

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

export function whyHarmless(
  fault: Fault,
  effect: string,
  world: World,
  { trace, scenario }: RunSoFar,
): string | undefined {
  if (fault.kind === 'skew') return 'Updates are ordered by logical time, not by the time of day.';
  const type = typeHitBy(fault, trace);
  if (fault.kind === 'duplicate' && type === 'State' && scenario.flaws.length === 0)
    return 'Merging a state twice gives the same as merging it once.';
  if (fault.kind === 'duplicate' && (type === 'Operations' || type === 'Request'))
    return 'A replica knows a copy by its number, and applies it only once.';
  if (fault.kind === 'drop' && effect !== 'none' && ['State', 'Operations', 'Sync'].includes(type ?? ''))
    return 'Replicas regularly ask each other for what they lack.';
  return whyStillAvailable(fault, effect, world);
}
