/** Why a fault does or does not hold up an append. */

import { say } from '#say';
import {
  durationsOnly,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  type FinishedRun,
  harmful,
  ifHarmless,
  type ProcessId,
  silences,
  statesIn,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { allWritten, chunkserver } from '../algorithm/chunkserver.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isMaster } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['reply-before-secondaries', 'grant-before-expiry', 'no-version'],
  ofClock: (fault, run) => durationsOnly(fault) || ofDrift(fault.process, run),
  ofFault,
};

function ofFault(fault: Fault, run: FaultedRun): Why {
  const { scenario, trace, world, hit, hitsOnly } = run;
  const [server] = statesIn(chunkserver, world);
  if (server === undefined) return undefined;
  const since = <Name extends 'suspect' | 'grant' | 'locate' | 'appended' | 'read'>(name: Name) =>
    stepsIn(name, trace).filter(({ at }) => at >= fault.at);
  if (fault.kind === 'duplicate')
    return hitsOnly('Write') && 'A write names its offset, so a copy of it adds no second record.';
  const stopped = silences(fault) ? fault.process : undefined;
  if (stopped && isMaster(stopped)) {
    const isAsked = eventsOfKind(trace, 'send').some((id) => trace.at(id) >= fault.at && trace.word(id) === 'Locate');
    const isCached = !isAsked && since('locate').length === 0 && since('appended').length + since('read').length > 0;
    return isCached && ifHarmless('Clients cache the list of replicas, and records never pass through the master.');
  }
  const holdsUp = hit.some((id) => ['Push', 'Pushed', 'Write', 'Written'].includes(trace.word(id)));
  const hitsReplica = !stopped || scenario.processes.includes(stopped);
  return holdsUp && hitsReplica && !allWritten(server, { confirmed: 0, secondaries: 1 })
    ? harmful('An append succeeds only when every current replica has received and written the record.')
    : undefined;
}

function ofDrift(process: ProcessId, { scenario, trace }: FinishedRun): Why {
  const troubles = ['fail', 'refuse', 'retry', 'suspect', 'wait'].flatMap((name) => trace.steps(name));
  if (troubles.length > 0 || trace.steps('grant').length > 1 || !scenario.processes.includes(process)) return undefined;
  const use = isMaster(process) ? say`to time leases and heartbeats` : say`for heartbeats, leases and write timeouts`;
  return ifHarmless(say`${process} uses its clock only ${use}, and no request fails because of them.`);
}
