/** How a protocol says what its system is for. The outcome's colour and each fault's effect follow (docs/effects.md). */
import type { Words } from '#say';
import type { ProcessId, TrueTime } from '../../model/scenario.ts';
import type { Assuming } from './telling.ts';

/** One kind of work, such as writes, or having a leader. */
export interface Work {
  /** The same in every run, so that two runs can be compared. In kebab-case: users type it in a measure. */
  readonly id: string;
  readonly jobs: readonly Job[];
  /** Jobs arise as the run goes, so some are under way at any end, and two runs have different ones. */
  readonly isOngoing?: boolean;
  /** Its job is to be ready for a request that may still come, so without it the system is out of service. */
  readonly isReadiness?: boolean;
  /** One sentence that is true of any tally with a job: "All 9 writes succeeded." or "3 of 9 writes got no answer." */
  tell(tally: Tally): Words;
  /** The subject of "… is 301 ms instead of 39 ms". For ongoing work it names the longest wait, and else one job's. */
  readonly wait: string;
  /** If chance decides which job waits how long, two runs are compared by their longest wait. This names it. */
  readonly longestWait?: string;
}

/** One piece of work. Jobs of two runs are the same job if they have the same `id`, or else `process` and `from`. */
export interface Job {
  readonly id?: string;
  /** The process that waits for it. `waitsFor` is asked about it. */
  readonly process: ProcessId | undefined;
  /** When it became due. */
  readonly from: TrueTime;
  /** When its client had finished its earlier operations. Its wait counts from here. Defaults to `from`. */
  readonly readyAt?: TrueTime;
  /** `abandoned`: it is not done, and nobody waits for it any more. */
  readonly status: 'done' | 'refused' | 'abandoned' | 'waiting';
  /** Its client never sent it, because it was waiting, paused or down. */
  readonly isUnsent?: boolean;
  /** For a job that several processes share: how many have not done their part. A comparison counts each. */
  readonly partsLeft?: number;
  /** When it stopped waiting. */
  readonly until?: TrueTime | undefined;
  /** A sentence on why it is not done, in place of that from `waitsFor`. */
  readonly reason?: Words | undefined;
}

/** `unsent` jobs are also counted as waiting or abandoned. */
export type Tally = Readonly<Record<Job['status'] | 'planned' | 'unsent', number>>;

/** A result of a run that a fault can change. It is told as "`name` is … instead of …". */
export type RunResult = Measure | TextResult;

/** A `time` is in µs, a `count` is any plain number, a `share` is from 0 to 1, and a `rate` is per second. */
export type MeasureUnit = 'time' | 'count' | 'share' | 'rate' | 'bytes';

/** A result that is a number. A run that has no value for it omits it. */
export interface Measure {
  /** In kebab-case, and unique in its protocol. Users type it after `--measure`, so it never changes. */
  readonly id: string;
  /** "The number of stale reads". The same in every run. */
  readonly name: string;
  readonly value: number;
  readonly unit: MeasureUnit;
  /** The value as the protocol's figures write it, such as `$30`. Defaults to `amountText`. */
  readonly text?: string;
  readonly cost?: Cost | undefined;
  /** What it waits for has not happened by the end, so the true value is higher. */
  readonly isUnfinished?: boolean;
  /** It reads the run's verdicts or matches, which a plot otherwise skips. */
  readonly needsClaims?: boolean;
}

/** Marks a result of which more is worse. */
export interface Cost {
  readonly kind: 'slower' | 'harm';
  /** A difference up to this does not count. */
  readonly tolerance?: number;
  /** The result counts finished work, so the direction is reversed. */
  readonly isLessWorse?: boolean;
  /** A value below this costs nothing. */
  readonly from?: number;
}

/** A result that is not a number. */
export interface TextResult {
  /** "The leader at the end". The same in every run. */
  readonly name: string;
  readonly text: string;
  /** For a result that can be harmful: more is worse. */
  readonly harm?: number;
}

export interface Wait extends Assuming {
  /** "S4 has 2 of the 3 votes that it needs." */
  readonly text: Words;
  /** The processes that it must hear from. The lab adds which of them are down or out of reach. */
  readonly needs?: readonly ProcessId[];
  /** The process that needs them, if not the one that was asked about: a client waits because its server does. */
  readonly via?: ProcessId;
}
