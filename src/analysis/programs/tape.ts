/** A tape: everything that the processes of a test did, as plain data (docs/dev/adr/programs.md). */
import type { Fault, Json, Range, TrueTime } from '../../core/model/scenario.ts';
import type { Mistake } from './mistake.ts';
import type { TestSettings } from './settings.ts';
import type { TestOperation } from './workloads/workload.ts';

export interface Tape {
  /** The program's name, for display. */
  readonly program: string;
  /** It ran on the virtual clock. */
  readonly repeatable: boolean;
  readonly settings: TestSettings;
  /** The services that the program used. */
  readonly services: readonly string[];
  /** The network's delay between servers, µs. */
  readonly delay: Range;
  readonly faults: readonly Fault[];
  readonly duration: TrueTime;
  /** In the order in which they happened. */
  readonly turns: readonly Turn[];
  /** Standard error, in order of time. */
  readonly log: readonly LogLine[];
  readonly mistake?: Mistake | undefined;
  /** Why the run was cut short, as a clause: it met a limit, or it was interrupted. */
  readonly stopped?: string | undefined;
}

/** What one process did in one step. A step in which it did nothing has no turn. */
export type Turn = readonly [
  at: TrueTime,
  process: string,
  /** How many messages the process has received so far, over all its starts. */
  received: number,
  /** `message`: it reacts to the last of them. `wake`: it acts later, by itself. */
  trigger: 'message' | 'wake',
  actions: readonly Action[],
];

export type Action =
  | readonly [kind: 'send', to: string, body: Json]
  | readonly [kind: 'invoke', node: string, f: string, value: Json, final: boolean]
  /** Ends the client's latest operation. */
  | readonly [kind: 'return', status: TestOperation['status'], result: Json, error: string | null];

export interface LogLine {
  readonly at: TrueTime;
  readonly node: string;
  readonly text: string;
}
