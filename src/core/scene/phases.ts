/** The phases form: a lane for each process, and a headed band for each type of message (docs/scenes.md). */
import type { ProcessId, Scenario } from '../model/scenario.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { TraceEvent } from '../model/trace/trace-event.ts';

export interface Phases {
  /** From top to bottom. Defaults to the clients and then the other processes. */
  readonly lanes?: readonly string[] | undefined;
  /** A word or two under a name. Defaults to the role on its card. */
  readonly roles?: Readonly<Record<string, string>> | undefined;
  /** By message type, in their usual order. A built-in protocol reads each event itself. */
  readonly bands?: Readonly<Record<string, BandSpec>> | ((scenario: Scenario, trace: Trace) => PhaseReader) | undefined;
}

export interface BandSpec {
  readonly title?: string | undefined;
  readonly says?: string | undefined;
  /** The number of senders that a receiver waits for. Setting it shows a tally of votes. */
  readonly needs?: number | undefined;
}

export type Send = Extract<TraceEvent, { kind: 'send' }>;

export interface PhaseReader {
  /** The band titles of a normal run. Only these may be shown before their band starts. */
  readonly usual: readonly string[];
  /** Its phases have a `part`, so room is kept for those headings from the start. */
  readonly hasParts?: boolean;
  /** By title, what a band is for. It is shown until the band starts. */
  readonly purposes?: Readonly<Record<string, string>>;
  /** The titles of bands that a single picture shows only if they are in focus or lead to a badge. */
  readonly asides?: readonly string[];
  /** Explains a notation. It stands beside the processes that have no lane, if there is room. */
  readonly key?: string;
  /** undefined: the message is not drawn. */
  phaseOf(send: Send): Phase | undefined;
  /** Called for `step` and `respond` events. */
  badgeOf?(event: TraceEvent): Badge | undefined;
  tallyOf?(inbox: Inbox): Tally | undefined;
}

export interface Phase {
  readonly title: string;
  /** The message in plain words, shown under the title. */
  readonly says: string;
  /** A view, ballot or transaction. Messages of different rounds never share a band. */
  readonly round?: string | number | undefined;
  /** A heading over neighbouring bands, such as `Phase 1: vote`. Where room is short, it ends at the colon. */
  readonly part?: string | undefined;
  /** Marks a refusal or a lie, which is drawn in the fault colour. */
  readonly isBad?: boolean | undefined;
}

/** A label on a process's lane for something that it did. */
export interface Badge {
  readonly text: string;
  /** A second, lighter line. */
  readonly note?: string | undefined;
  readonly tone?: 'settled' | 'fault' | undefined;
  /** If no message caused it, it gets a band with this title. Without one, it follows the messages sent with it. */
  readonly title?: string | undefined;
}

/** A process's knowledge at the place of its tally, up to the playhead. */
export interface Inbox {
  readonly process: ProcessId;
  /** The band's latest message to it, which may not have arrived. */
  readonly latest: Send;
  /** Messages that it has received, in this band and before. */
  readonly heard: readonly Send[];
  readonly heardInBand: readonly Send[];
  /** The events of its badges, in this band and before. */
  readonly done: readonly TraceEvent[];
}

export interface Tally {
  readonly heading: string;
  /** Whether each vote counts; undefined for one that has not come. */
  readonly votes: readonly (boolean | undefined)[];
}
