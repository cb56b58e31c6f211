/** What the tests of Raft ask a run: its steps, leaders, logs, messages and answers. */

import type { Operation } from '../../../src/core/model/trace/trace-event.ts';
import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import type { RaftContext } from '../../../src/protocols/raft/algorithm/state.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { steps } from '../../support/run-queries.ts';

export const { run: galleryRun, edited, mended, textOf } = galleryOf('raft');

/** Who became what, as `S4 1`: process and term. */
export function became(
  simulation: Simulation,
  role: 'leader' | 'candidate' | 'follower',
  from = 0,
  until = Number.POSITIVE_INFINITY,
): string[] {
  return steps(simulation, 'role', from, until)
    .filter(({ detail }) => detail.role === role)
    .map(({ process, detail }) => `${process} ${detail.term}`);
}

/** What a process knew then; of one that is down what is on its stable storage. */
export function stateAt(simulation: Simulation, process: string, at: number): RaftContext {
  const state = worldAt(simulation, at).processes.find(({ id }) => id === process);
  if (state === undefined) throw new Error(`no process ${process}`);
  return (state.status === 'crashed' ? state.stable : state.snapshot.context) as RaftContext;
}

/** The terms of a log's entries, as the paper draws it. */
export function logAt(simulation: Simulation, process: string, at: number): number[] {
  return stateAt(simulation, process, at)
    .log.entries.slice(0)
    .map(({ term }) => term);
}

export function answeredIn({ trace }: Simulation, client: string, from: number, until: number): Operation[] {
  return trace.operations.filter(
    (operation) =>
      operation.client === client && operation.return !== null && operation.return >= from && operation.return < until,
  );
}
