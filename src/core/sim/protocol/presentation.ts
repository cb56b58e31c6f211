/** The part of a protocol that the page reads. */

import type { DataTree } from '../../base/data-tree.ts';
import type { Json, Micros, ProcessId, Request, Scenario, TrueTime } from '../../model/scenario.ts';
import type { ClockKind } from '../../model/trace/logical-clock.ts';
import type { Scan } from '../../model/trace/scan.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EarlierWrite, EventId, Operation, TraceEvent } from '../../model/trace/trace-event.ts';
import type { Scene } from '../../scene/scene.ts';
import type { FirstDepartures } from '../changes/first-departures.ts';
import type { Snapshot } from '../statechart/machine.ts';
import type { World } from '../world.ts';
import type { Match, Verdict } from './claims.ts';
import type { Controls } from './controls.ts';
import type { Occasion, OutcomeTelling, Telling } from './telling.ts';
import type { Tolerance } from './tolerance.ts';
import type { RunResult, Wait, Work } from './work.ts';

/** Names, drawings and sentences. None of these affects the trace. */
export interface ProtocolPresentation {
  readonly title: string;
  readonly source: string;
  /** One sentence for the gallery. */
  readonly summary: string;
  /**
   * The figures available for the main view; the first is the default. `history` shows client operations on a time
   * axis. `scene` comes first if not listed, or last if the protocol has only the default one.
   * The id `timeline` gives the big place to the timeline; `below`, a drawing or `scene`, then takes the timeline's.
   */
  readonly figures?: readonly (
    | 'history'
    | 'scene'
    | {
        readonly id: string;
        readonly title: string;
        readonly below?: string;
        /** Makes the figure a further scene. */
        readonly scene?: (world: World, run: RunSoFar) => Scene;
        /** The sentence above a diagram that does not show the run's moments. */
        readonly caption?: (scenario: Scenario) => string;
      }
  )[];
  /** Its figure as data, a pure function of the world at the playhead (docs/scenes.md). */
  scene?(world: World, run: RunSoFar): Scene;
  /** The words on a message in the scene and the timeline, where its `caption` would not match what the cards show. */
  sceneCaption?(send: EventId, run: RunSoFar): string | undefined;
  /** By the name of a step: what the timeline writes on the lane where it happens. */
  readonly stepLabels?: Readonly<Record<string, (detail: never) => StepLabel>>;
  /** The behaviours of `corrupt` that are accidents on the way and not lies, each with its effect: `a bit flips`. */
  readonly accidents?: Readonly<Record<string, string>>;
  /** Reads the periods that the timeline draws at the lanes. */
  readonly periods?: (scenario: Pick<Scenario, 'processes' | 'duration' | 'rules'>) => Scan<readonly LanePeriod[]>;
  /** The steps that the timeline joins to a cut. */
  readonly cut?: CutSpec;
  /** What its processes are called, by id or by the letters of ids: with `A: 'Acceptor'`, A2 is Acceptor 2. */
  readonly names?: Readonly<Record<string, string>>;
  /** `names` before their translation. `defineProtocol` sets it. */
  readonly englishNames?: Readonly<Record<string, string>>;
  /** The operation that a client is named for. A search gives it no operation that another client is named for. */
  readonly clientOperations?: Readonly<Record<ProcessId, string>>;
  /** Whether the algorithm provides for the loss of this process's disk. By default it assumes that disks last. */
  toleratesWipe?(process: ProcessId): boolean;
  /** Why no run of the algorithm leads to the scenario's `initial` state, as a sentence; undefined if none is known. */
  whyImpossibleStart?(scenario: Scenario): string | undefined;
  /** Users' texts are taken apart, so any word of them may be shown alone. */
  readonly splitsTexts?: true;
  /** The band of epochs above the timeline's lanes. Defaults to the role `leader` or `primary`; false: none. */
  readonly band?: EpochBand | false;
  /** The caption of a message that waits for a move by hand, where those of several epochs must be told apart. */
  heldCaption?(caption: string, payload: unknown): string;
  readonly roles: readonly Role[];
  readonly messages: readonly MessageKind[];
  /**
   * Set if processes keep their own logical clock and record `stamp` steps. The page shows it instead of the kernel's.
   */
  readonly logicalClock?: ClockKind;
  /** Processes have no statechart, so the page derives one from their role changes (`role-chart.ts`). */
  readonly chartOfRoles?: boolean;
  /** The extensions of its chart that a scenario uses. The statechart leaves out the others. */
  extensionsIn?(scenario: Scenario): readonly string[];
  /** The actions and settings beside the figure. */
  controls?(scenario: Scenario): Controls;
  /** The `ownOperations` that make sense for this server now, as buttons among its controls. */
  adminOffers?(process: ProcessId, world: World): readonly { readonly op: string; readonly title: string }[];
  /** The one client that may send this request, and the option that says so. No button lets another client send it. */
  soleSender?(
    request: Pick<Request, 'op' | 'key'>,
    scenario: Scenario,
  ): { readonly client: ProcessId; readonly option: string } | undefined;
  /** A short label for a message with its payload, e.g. `Append 5`. */
  caption(type: string, payload: Json): string;
  /** Background traffic such as heartbeats: drawn faint and played faster. */
  isRoutine?(type: string, payload: Json): boolean;
  /** The event as a sentence, e.g. `S2 votes for S3 in term 4`. undefined selects the generic sentence. */
  sentence(event: TraceEvent): string | undefined;
  /** The sentence above the figures until the next one; undefined for a routine event. Defaults to those of the steps. */
  tell?(at: Occasion): Telling | undefined;
  /** For a recording: the times of its moments, ascending. However long it is, it then has one chapter. */
  momentTimes?(): readonly TrueTime[];
  /** How the run ended, from the world at its end. Defaults to a summary of the claims. */
  outcome?(world: World, run: EndedRun): OutcomeTelling | undefined;
  /** What the system was for, from the world at the run's end. Defaults to the clients' operations. */
  work?(world: World, run: EndedRun): readonly Work[];
  /** Other results that a fault can change, the most telling first. */
  measures?(world: World, run: EndedRun): readonly RunResult[];
  /** What a process that is up waits for now; undefined if nothing. */
  waitsFor?(process: ProcessId, world: World, run: RunSoFar): Wait | undefined;
  /** Why it tolerates a fault, or does not. */
  readonly tolerance?: Tolerance;
  describe(snapshot: Snapshot): ProcessDescription;
  /** The process's current values of the fields that `initial` accepts. Claims in user code can read these. */
  initialOf?(snapshot: Snapshot, isUp?: boolean): Readonly<Record<string, Json>>;
  /** The fields that goals and claims in user code can read besides those of `initialOf`. */
  fieldsOf?(snapshot: Snapshot): Readonly<Record<string, Json>>;
  cardOf?(process: ProcessId): CardAccess;
  /** What a field means where its name leaves that open, such as `in the latest transaction`. */
  readonly fieldNotes?: Readonly<Record<string, string>>;
  /** Fields that have a second name, each with the name that an editor's card prefers. */
  readonly fieldAliases?: Readonly<Record<string, string>>;
  /** The ids of the roles that this process can have. */
  rolesOf?(process: ProcessId): readonly string[];
  /** The writes that the scenario's `initial` lines stand for. A read may return their values. */
  earlierWrites?(scenario: Scenario): readonly EarlierWrite[];
  /** A protocol-specific description of an operation's result, e.g. `red won`. */
  outcomeOf?(operation: Operation): string | undefined;
  readonly gallery: readonly GalleryRun[];
  /** The text of its `.rooms` file, which `npm run rooms` writes. Without one, scenes are laid out for their first state. */
  readonly rooms?: string;
}

/** Either the role that one process should have at a time, or the step that announces each epoch, with its words. */
export type EpochBand =
  | { readonly role: string }
  | { readonly step: string; readonly read: (detail: never) => { readonly epoch: number; readonly words: string } };

export interface StepLabel {
  readonly text: string;
  readonly tone: Tone;
}

/** A time in which a process holds or believes something. */
export interface LanePeriod {
  readonly process: string;
  readonly from: number;
  /** Infinity while it lasts. */
  readonly until: number;
  /** The first that fits is written. */
  readonly wordings: readonly string[];
  /** A `fault` is drawn under the lane, and any other on it. */
  readonly tone: Tone | 'fault';
  /** Gives it that epoch's colour instead of its tone's. */
  readonly epoch?: number;
}

/** A cut divides each lane into a past and a future, at one step of each process. */
export interface CutSpec {
  readonly step: string;
  /** Steps with the same value in this field belong to the same cut. */
  readonly by: string;
  /** The types of message that are highlighted where they cross the cut. */
  readonly messages: readonly string[];
}

/** The trace ends at the playhead. */
export interface RunSoFar {
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** A figure that shows only a part of the logs should include the end of this process's log. */
  readonly about?: string | undefined;
  /** For a scene: the faults of the gallery run. No edit changes them, so the order of lanes may depend on them. */
  readonly preparedFaults?: Scenario['faults'] | undefined;
}

export interface EndedRun extends RunSoFar {
  readonly departures: FirstDepartures;
  readonly matches: readonly Match[];
  readonly verdicts: readonly Verdict[];
}

/** The meaning of a role or message. Views derive colour, line width and shape from it. */
export type Tone = 'following' | 'seeking' | 'leading' | 'neutral';

export interface Role {
  /** The value of `role` in `step role` events. */
  readonly id: string;
  readonly title: string;
  /** The role in a sentence, after the process's name: `is leader`, `waits for work`. */
  readonly says?: string;
  readonly tone: Tone;
}

export interface MessageKind {
  readonly type: string;
  /** Short label in figures, e.g. `Append`. */
  readonly title: string;
  readonly direction: 'request' | 'reply';
  readonly tone: Tone;
}

/** A protocol-independent description of a process at one moment, for views. */
export interface ProcessDescription {
  /** A `Role.id`. */
  readonly role: string;
  /** Term, epoch, ballot: coloured by value. */
  readonly epoch?: number;
  /** Shown under the name on the stage, e.g. `term 2`. */
  readonly badge?: string;
  readonly facts: readonly Fact[];
  /** The facts before the process's last event, if available. */
  readonly before?: () => readonly Fact[];
  /** A candidate's votes, drawn as pips. */
  readonly votes?: { readonly granted: readonly ProcessId[]; readonly needed: number };
}

export interface Fact {
  readonly name: string;
  readonly value: string;
  /** The expandable parts of a structured value. */
  readonly inside?: DataTree;
  /** Kept in stable storage, so that it survives a crash. */
  readonly stable?: boolean;
  /** Only the whole state shows it, and no sentence or summary. */
  readonly isDetail?: true;
}

/** A named run of the gallery; opens as `#/protocol/path`. */
export interface GalleryRun {
  readonly path: string;
  /** The gallery section, in English; also its lookup key. */
  readonly section: string;
  /** The translated section heading; omitted in English. */
  readonly heading?: string;
  /** With plain lines only. Lessons and scripts rely on them, so they never change. */
  readonly text: string;
  /** For a plain line, the staged line that the page opens instead. Both give the same trace. */
  readonly meanings?: Readonly<Record<string, string>>;
  /** The translated scenario title; omitted in English. */
  readonly title?: string;
  /** One sentence: what to look at. */
  readonly look: string;
  readonly tries: readonly GalleryTry[];
  /** Lines `mark …` that hold while the run is unedited. They are not part of `text`, which goes into the trace. */
  readonly marks?: readonly string[];
  /** The ids of the claims that are listed first. Defaults to the first that apply. */
  readonly claims?: readonly string[];
  /** Initial playhead position, µs. Defaults to 0. */
  readonly opensAt?: TrueTime;
  /** The exact times of its moments, chosen with hindsight. They hold up to the first edit. */
  readonly stops?: readonly TrueTime[];
  /** The exact time of the key moment, where the weights would choose one that misses the title. */
  readonly keyAt?: TrueTime;
  /** The initial figure. Defaults to the protocol's first. */
  readonly view?: string;
  /**
   * Initial width of the timeline in true time, µs; it starts at 0 if it then includes `opensAt`. Defaults to the widest that
   * stays readable.
   */
  readonly shows?: Micros;
  /** The path of a run that teaches the same. The topic page and the search list only that one. */
  readonly repeats?: string;
  /** A run to suggest for side-by-side comparison, e.g. `raft/slow-follower`. */
  readonly beside?: string;
}

/** A question to answer with yes or no before a run plays. */
export interface GuessQuestion {
  readonly ask: string;
  /** A lesson's condition. The answer is yes if the run meets it. */
  readonly yes: string;
  /** The exact time of the moment that decides it. */
  readonly decidedAt: TrueTime;
}

/** An edit of a gallery run that the guide offers as a button. Those of a topic's first run have a question. */
export interface GalleryTry extends Partial<GuessQuestion> {
  /** What the button does, a colon, and what follows: `Crash A3: two of three acceptors are enough.` */
  readonly words: string;
  /** Lines of the run's text to remove (`- …`) and to add (`+ …`), as in a lesson's `edit`. */
  readonly edit: readonly string[];
  /** The promise as a lesson's condition, which a law checks in the edited run. */
  readonly check?: string;
  /** English words of the moment that shows the promise, which a law looks for. */
  readonly told?: string;
  /** The exact time of that moment, where the weights would pass over it. */
  readonly keyAt?: TrueTime;
}

/** How goals read a process's facts. */
export interface CardAccess {
  /** Those of the other fields that can be read without computing all: the role, the epoch and plain state. */
  readonly direct: CardAccess['fields'];
  readonly fields: readonly (readonly [name: string, read: (snapshot: Snapshot) => Json])[];
  readonly makesWords: boolean;
  readonly storedValue: ((snapshot: Snapshot, key: string) => Json) | undefined;
}
