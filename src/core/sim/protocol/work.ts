/** How a protocol says what its system is for. The outcome's colour and each fault's effect follow (docs/effects.md). */
import type { ProcessId, TrueTime } from '../scenario.ts';
import type { Assuming } from './telling.ts';

/** One kind of work, such as writes, or having a leader. */
export interface Work {
  /** The same in every run, so that two runs can be compared. */
  readonly id: string;
  readonly jobs: readonly Job[];
  /** Jobs arise as the run goes, so some are under way at any end, and two runs have different ones. */
  readonly isOngoing?: boolean;
  /** One sentence that is true of any tally with a job: "All 9 writes succeeded." or "3 of 9 writes got no answer." */
  tell(tally: Tally): string;
  /** The subject of "… is 301 ms instead of 39 ms". For ongoing work it names the longest wait, and else one job's. */
  readonly wait: string;
}

/** One piece of work. Jobs of two runs are the same job if they have the same `id`, or else `process` and `from`. */
export interface Job {
  readonly id?: string;
  /** The process that waits for it. `waitsFor` is asked about it. */
  readonly process: ProcessId | undefined;
  /** When it became due. */
  readonly from: TrueTime;
  /** `abandoned`: it is not done, and nobody waits for it any more. */
  readonly status: 'done' | 'refused' | 'abandoned' | 'waiting';
  /** Its client never sent it, because it was waiting, paused or down. */
  readonly isUnsent?: boolean;
  /** When it stopped waiting. */
  readonly until?: TrueTime | undefined;
  /** A sentence on why it is not done, in place of that from `waitsFor`. */
  readonly reason?: string | undefined;
}

export type Tally = Readonly<Record<Job['status'] | 'planned', number>>;

/** A result of a run that a fault can change. It is told as "`name` is `text` instead of …". */
export interface Measure {
  /** "The leader at the end". The same in every run. */
  readonly name: string;
  readonly text: string;
  /** For a result that can be worse: more is worse, and a difference up to `tolerance` does not count. */
  readonly cost?: { readonly value: number; readonly tolerance?: number; readonly kind: 'slower' | 'harm' };
}

export interface Wait extends Assuming {
  /** "S4 has 2 of the 3 votes that it needs." */
  readonly text: string;
  /** The processes that it must hear from. The lab adds which of them are down or out of reach. */
  readonly needs?: readonly ProcessId[];
  /** The process that needs them, if not the one that was asked about: a client waits because its server does. */
  readonly via?: ProcessId;
}
