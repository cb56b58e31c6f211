/** What the tests of primary-backup read from a run. Writes are given as `x=1`. */

import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { entriesAfter } from '../../../src/protocols/primary-backup/algorithm/log.ts';
import { pairText } from '../../../src/protocols/primary-backup/algorithm/messages.ts';
import { server } from '../../../src/protocols/primary-backup/algorithm/server.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';

function serversAtEnd(run: Simulation) {
  return statesIn(server, worldAt(run, run.scenario.duration));
}

export function logsOf(run: Simulation): string[][] {
  return serversAtEnd(run).map(({ log }) => entriesAfter(log, 0).map(pairText));
}

export function acknowledged({ trace }: Simulation): string[] {
  return trace.operations.flatMap(({ op, status, key, value }) =>
    op === 'write' && status === 'ok' ? `${key}=${value}` : [],
  );
}

/** The acknowledged writes that the last primary lacks at the end. */
export function lostWrites(run: Simulation): string[] {
  const servers = serversAtEnd(run);
  const epoch = Math.max(...servers.map((one) => one.epoch));
  const kept = logsOf(run)[servers.findIndex((one) => one.primary === one.id && one.epoch === epoch)];
  if (kept === undefined) throw new Error('the run ends without a primary');
  return acknowledged(run).filter((write) => !kept.includes(write));
}

export function readsOf({ trace }: Simulation): unknown[] {
  return trace.operations.filter(({ op }) => op === 'read').map(({ result }) => result);
}

export function verdictOf({ verdicts }: Simulation, id: string): boolean | null | undefined {
  return verdicts.find(({ claim }) => claim === id)?.holds;
}
