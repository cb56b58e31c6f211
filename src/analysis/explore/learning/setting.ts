/** A guided try's initial scenario for a built-in claim: few processes and a small workload. */

import type { Fault, Request, Scenario } from '../../../core/model/scenario.ts';
import { promptsOf } from '../../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import { isOfOneKind, requestsFor, smaller, withOwnValue, withThreeClients } from '../aimed/setting.ts';
import { isAllowed } from '../space.ts';

const MAX_PROMPTS = 4;

export function drawnSetting(base: Scenario, protocol: ProtocolDefinition, random: RandomSource): Scenario {
  // Single requests were probably written for a purpose. A repeating one only makes long logs.
  const isKept = random.chance(base.workload.every(({ when }) => 'at' in when) ? 0.5 : 0.1);
  const start = isKept ? base : { ...base, faults: [], initial: {} };
  const small = isOfOneKind(start) ? smaller(start, protocol) : start;
  const prompted = { ...small, faults: [...small.faults, ...random.someOf(promptsIn(small, protocol), MAX_PROMPTS)] };
  if (isKept) return prompted;
  const crowded = withThreeClients(prompted, protocol);
  return { ...crowded, workload: drawnRequests(crowded, protocol, random) };
}

/** In some protocols nothing happens until a process is told to act. */
function promptsIn({ processes }: Scenario, protocol: ProtocolDefinition): readonly Fault[] {
  return processes.flatMap((process) =>
    promptsOf(protocol, process, processes).map(
      ({ name }): Fault => ({ kind: 'trigger', process, timer: name, at: 1 }),
    ),
  );
}

/** One or two for each client. Reads are rare unless the scenario has some. */
function drawnRequests(scenario: Scenario, protocol: ProtocolDefinition, random: RandomSource): readonly Request[] {
  const { clients, workload } = scenario;
  const hasReads = random.chance(0.3) || workload.some(({ op }) => op === 'read');
  const possible = requestsFor(scenario, protocol).filter(
    (one) => (hasReads || one.op !== 'read') && isAllowed({ ...scenario, workload: [one] }, protocol),
  );
  const ofClient = (id: string) => possible.filter(({ client }) => client === id);
  return (random.chance(0.3) ? [...clients, ...clients] : clients)
    .flatMap((client) => random.someOf(ofClient(client), 1))
    .map((request, index) => withOwnValue(request, index + 1, 0));
}
