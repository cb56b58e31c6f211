/**
 * What `verify` needs from processes and claims that are untrusted code: a way to try every random choice, and to
 * recognize equal states. Statecharts need none of this, because their snapshots are plain values.
 */

import type { Json, ProcessId } from '../../model/scenario.ts';
import type { Snapshot } from '../statechart/machine.ts';

/** The scenario cannot be verified. The message is shown to the user. */
export class NotVerifiable extends Error {
  override readonly name = 'NotVerifiable';
}

/** Runs code processes without time, with random picks enumerated. */
export interface CodeInAnyOrder {
  /**
   * Runs with `choices` as the indexes of successive picks; any further pick takes index 0. Also returns how many options
   * each pick had.
   */
  picking<Result>(choices: readonly number[], run: () => Result): readonly [Result, counts: readonly number[]];
  /** A code process after it has received all its messages to itself. It no longer counts them. */
  rest(snapshot: Snapshot): Snapshot;
  /** Normalizes a process between two events. Returns undefined if it is not a code process. */
  settle(
    snapshot: Snapshot,
    isUp: boolean,
    timers: readonly { readonly id: string; readonly name: string }[],
  ): NormalizedProcess | undefined;
}

export interface NormalizedProcess {
  /** Without any record of how it was reached. */
  readonly snapshot: Snapshot;
  /** Processes with equal keys react equally to every event. */
  readonly key: unknown;
  /** A likely mistake that the code has just made. The line is in the module; 0 if unknown. */
  readonly warning: { readonly message: string; readonly line: number } | undefined;
}

/** What a claim has read so far beside the processes, and what a state of the search must therefore hold. It only grows. */
export interface ReadSet {
  /** The names of the steps that can matter to it. */
  readonly steps: readonly string[] | 'all';
  readonly operations: boolean;
  readonly sent: boolean;
  readonly inFlight: boolean;
}

/** What a claim said about one state. */
export interface Judgement {
  /** Why it is violated; undefined if it holds. */
  readonly message: string | undefined;
  /** The fields that it read to say so, in order. undefined: any, because it was aborted. */
  readonly fields: readonly (readonly [process: ProcessId, field: string])[] | undefined;
}

/** A process as a claim sees it. The claim cannot tell equal values apart. */
export interface ProcessView {
  /** What the claim knows without reading a field: whether the process is up, and which fields it has. */
  readonly status: unknown;
  readonly fields: ReadonlyMap<string, unknown>;
}

export interface InFlightMessage {
  readonly type: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly [field: string]: Json;
}
