/** What a protocol declares, so that the lab can say why it tolerates a fault (docs/dev/protocol-parts.md). */
import type { Words } from '#say';
import type { Fault, ProcessId, Scenario, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { World } from '../world.ts';

export type ClockFault = Extract<Fault, { kind: 'skew' | 'drift' }>;

export interface FinishedRun {
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** At the end of the run. */
  readonly world: World;
}

export interface FaultedRun extends FinishedRun {
  readonly fault: Fault;
  /** The fault's own event. For a fault on messages, the send of the first. */
  readonly start: EventId;
  /** The send events of the messages that the fault loses, delays or copies. */
  readonly hit: readonly EventId[];
}

/** It is asked only about runs with the original rules, or with the flaws of `despite`. */
export interface Tolerance {
  /** The ids of the flaws under which all its sentences stay true. */
  readonly despite?: readonly string[];
  needs?(run: FinishedRun): readonly Need[];
  recoveries?(run: FinishedRun): readonly Recovery[];
  /** Made by `reasonTable`. The first that holds comes before the lab's own reasons. */
  readonly reasons?: readonly ((run: FaultedRun) => Reason | undefined)[];
}

export interface Reason {
  /** One sentence of about 20 words at most. */
  readonly text: Words;
  readonly isTolerated: boolean;
  /** It explains only why nothing gets worse, as "a majority remains" does. It is not told beside a longer wait or a new leader. */
  readonly isOnlyIfHarmless?: boolean;
}

/** Throughout the run, the work needs `count` of the processes `among`. */
export interface Need {
  readonly among: readonly ProcessId[];
  readonly count: number;
  /** The processes that must reach them. By default they must reach each other. */
  readonly by?: readonly ProcessId[];
  /** In the plural: "servers". */
  readonly noun: string;
  /** Completes "4 of 5 servers remain, and …" as well as "only 2 of 5 servers are running, and …". */
  readonly rule: string;
}

/** A step by which `process` goes on without others. It is told if a fault keeps one of them out of its reach. */
export interface Recovery {
  readonly at: TrueTime;
  readonly process: ProcessId;
  readonly without: readonly ProcessId[];
  readonly text: Words;
}
