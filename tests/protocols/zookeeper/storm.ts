import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { clientsIn, newestTree } from '../../../src/protocols/zookeeper/story/overview.ts';
import { brokenClaims } from '../../support/run-queries.ts';
import { dice } from '../../support/storm.ts';

const CLIENTS = ['C1', 'C2', 'C3'];

/** Faults end by 2.5 s. The rest of the run is calm. */
export function storm(seed: number): string {
  const { within, oneOf, processes, some } = dice(seed, 3, 4);
  const all = [...processes, ...CLIENTS];
  const fault = () => {
    const from = within(0, 1700);
    const one = oneOf(...all);
    const other = oneOf(...processes.filter((id) => id !== one));
    const what = oneOf(
      `${oneOf('crash', 'pause', 'isolate')} ${one}`,
      `crash ${other}`,
      `cut ${one}->${other}`,
      `cut ${other}->${one}`,
      `pause ${one}`,
      `drift ${one} ppm=${oneOf(-500_000, 2_000_000)}`,
    );
    return `@${from}ms..${from + within(1, 800)}ms ${what}`;
  };
  return [
    `zookeeper processes=${processes.length} seed=${seed} duration=6s`,
    `set sessionTimeout=${oneOf(400, 900)}ms holdTime=${oneOf(10, 80)}ms watch=${oneOf('previous', 'lowest')}`,
    ...CLIENTS.map((id) => `set ${id} server=${within(1, 3)}`),
    `@0s..2.5s degrade *-* loss=${oneOf(0, 5, 20)}% duplicate=${oneOf(0, 30)}% delay=1..${oneOf(10, 30, 100)}ms`,
    ...some(
      8,
      20,
      () => `@${within(1, 1800)}ms ${oneOf(...CLIENTS)} ${oneOf('lock', 'lock', 'write x', 'read x', 'sync')}`,
    ),
    ...some(2, 9, fault),
  ].join('\n');
}

/** Broken claims, nodes that are left in the queue, and clients that have not finished. */
export function leftovers(run: Simulation): readonly string[] {
  const world = passingWorld(run, run.reached);
  return [
    ...brokenClaims(run),
    ...newestTree(world).queue.map(({ name }) => name),
    ...clientsIn(world).flatMap(({ id, phase }) => (phase === 'idle' || phase === 'closed' ? [] : `${id} ${phase}`)),
  ];
}
