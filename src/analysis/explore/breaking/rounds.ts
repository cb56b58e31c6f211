/**
 * A try in rounds, each with a partition of its own. The network never heals in between, so a process that was left
 * behind meets the others before anybody has repaired it. Aimed faults seldom follow each other that closely.
 */

import type { Fault, Request, Scenario } from '../../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import { MS, requestsFor, withOwnValue } from '../aimed/setting.ts';

/** The longest round of a try, in message delays: time for one exchange, or for timeouts to pass. */
const ROUND_DELAYS = [8, 64, 64];

export function inRounds(base: Scenario, protocol: ProtocolDefinition, random: RandomSource): Scenario {
  const { processes, clients, network } = base;
  // A lost write is easier to follow than a lost read, so reads come only in a setting that has some.
  const hasReads = base.workload.some(({ op }) => op === 'read');
  const requests = requestsFor(base, protocol).filter(({ op }) => hasReads || op !== 'read');
  const delayMs = Math.max(Math.ceil(network.delay[1] / MS), 1);
  const longestMs = delayMs * random.oneOf(ROUND_DELAYS);
  const restarts = random.oneOf([0, 0.3]);
  const divided = random.oneOf([processes, [...processes, ...clients]]);
  const faults: Fault[] = [];
  const workload: Request[] = [];
  let at = 0;
  for (let left = random.within(4, 10); left > 0; left -= 1) {
    const until = at + random.within(longestMs >> 1, longestMs) * MS;
    const few = random.someOf(processes, random.within(1, processes.length >> 1));
    faults.push({ kind: 'partition', groups: [few, divided.filter((id) => !few.includes(id))], at, until });
    for (const process of processes)
      if (random.chance(restarts)) faults.push({ kind: 'crash', process, at, until: at + MS });
    for (const request of random.someOf(requests, random.within(1, 4)))
      workload.push(withOwnValue(request, workload.length + 1, at));
    at = until;
  }
  return { ...base, seed: random.within(1, 9999), duration: at, faults, workload };
}
