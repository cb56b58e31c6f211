/** What the tests of chain replication ask a run: chains, updates, reads, answers, latencies. */

import type { Operation } from '../../../src/core/model/trace/trace-event.ts';
import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../../src/core/sim/protocol.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { steps } from '../../support/run-queries.ts';

export const { run: galleryRun, edited } = galleryOf('chain');

export function definition(id: string): ProtocolDefinition {
  const found = catalog(id);
  if (found === undefined) throw new Error(`no protocol ${id}`);
  return found;
}

/** What the control plane decided, as `2: S1 S3`, once each. */
export function chains(simulation: Simulation): string[] {
  const all = steps(simulation, 'configure')
    .filter(({ process }) => process?.startsWith('M'))
    .map(({ detail }) => `${detail.epoch}: ${(detail.chain as readonly string[]).join(' ')}`);
  return [...new Set(all)];
}

/** The update numbers of a process, as its history has them at that moment. */
export function historyAt(simulation: Simulation, process: string, at: number): number[] {
  const state = worldAt(simulation, at).processes.find(({ id }) => id === process);
  if (state === undefined) throw new Error(`no process ${process}`);
  const { history } = (state.status === 'crashed' ? state.stable : state.snapshot.context) as {
    readonly history: { slice(first: number): readonly { readonly seq: number }[] };
  };
  return history.slice(0).map(({ seq }) => seq);
}

export function answered(
  { trace }: Simulation,
  op: Operation['op'],
  from: number,
  until: number,
  client?: string,
): Operation[] {
  return trace.operations.filter(
    (one) =>
      one.op === op &&
      one.return !== null &&
      one.return >= from &&
      one.return < until &&
      (client === undefined || one.client === client),
  );
}

export function latenciesOf({ trace }: Simulation, op: Operation['op']): number[] {
  return trace.operations
    .filter((one) => one.op === op && one.return !== null)
    .map(({ invoke, return: end }) => (end ?? 0) - invoke)
    .sort((a, b) => a - b);
}
