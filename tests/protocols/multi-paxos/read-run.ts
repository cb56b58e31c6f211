/** What the tests of Multi-Paxos read from a run. */

import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { commandText } from '../../../src/protocols/multi-paxos/algorithm/messages.ts';
import { server } from '../../../src/protocols/multi-paxos/algorithm/server.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';

export function serversAtEnd(run: Simulation) {
  return statesIn(server, worldAt(run, run.scenario.duration));
}

/** The chosen commands that each server knows at the end; `?` is a hole. */
export function logsOf(run: Simulation): string[][] {
  return serversAtEnd(run).map(({ chosen }) => chosen.slice(1).map((one) => (one ? commandText(one.command) : '?')));
}
