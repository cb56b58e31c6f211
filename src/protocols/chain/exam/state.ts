/** What an exam reads from a run of chain replication. Client n appends the digit n, which names its update. */

import { type HeldRun, numberOf, type ProcessId, type TakenStep } from '../../toolkit.ts';
import { type Configuration, chainOf } from '../algorithm/configuration.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { chainServer } from '../algorithm/server.ts';

export const MASTER = 'M1';
export const MAX_UPDATES = 5;
export const READER = `C${MAX_UPDATES + 1}`;

export interface ServerRow {
  readonly id: ProcessId;
  readonly history: readonly number[];
  /** The number of its updates that are acknowledged. */
  readonly acked: number;
}

export interface ChainState {
  /** From head to tail. */
  readonly servers: readonly ServerRow[];
  /** All that clients have sent, also the lost ones. */
  readonly updates: readonly number[];
  readonly reads: readonly { readonly step: number; readonly result: readonly number[] }[];
}

export function readState(run: HeldRun, taken: readonly TakenStep[]): ChainState {
  return {
    servers: serversIn(run),
    updates: updatesIn(run),
    reads: stepsIn('read', run.trace).map(({ at, process, detail }) => ({
      step: taken.findIndex((step) => at <= step.at) + 1,
      result: rowOf(run, process).history.slice(0, detail.version),
    })),
  };
}

export function configurationIn(run: HeldRun): Configuration {
  return run.stateOf(controlPlane, MASTER).configuration;
}

export function serversIn(run: HeldRun): readonly ServerRow[] {
  return chainOf(configurationIn(run)).map((id) => rowOf(run, id));
}

export function updatesIn({ scenario }: HeldRun): readonly number[] {
  return scenario.workload.filter(({ op }) => op === 'append').map(({ value }) => Number(value));
}

/** The number of different histories. */
export function spreadOf(servers: readonly ServerRow[]): number {
  return new Set(servers.map(({ history }) => history.length)).size;
}

function rowOf(run: HeldRun, id: ProcessId): ServerRow {
  const { history, acked } = run.stateOf(chainServer, id);
  return { id, history: history.slice(0).map(({ client }) => numberOf(client)), acked };
}
