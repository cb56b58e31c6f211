/** What a topic declares for questions as an exam asks them (docs/dev/exam-questions.md). */

import type { ProcessId, Range, Scenario, TrueTime } from '../model/scenario.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { TraceEvent } from '../model/trace/trace-event.ts';
import type { Rule } from '../rules/rule.ts';
import type { HeldRun } from '../sim/engine/held-run.ts';
import type { RandomSource } from '../sim/random-source.ts';

export type ExamKind<State = unknown> = PaperKind<State> | OccurKind<State> | PossibleKind<State> | SafeKind<State>;

/** A protocol as an exam describes it: large steps, and a few tables of state. Texts name processes by id. */
export interface ExamModel<State> {
  /** The text of a scenario without operations. */
  start(random: RandomSource): string;
  /** Moves that come before the first step, and are not told. */
  opening?(run: HeldRun): void;
  /** Who takes part, and how they begin. */
  situation(start: Scenario): string;
  /** The conventions that an answer depends on. */
  readonly note?: string;
  /** What can happen next. It must not throw under a usual mistake. */
  actions(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[];
  read(run: HeldRun, taken: readonly TakenStep[]): State;
  show(state: State): readonly StateTable[];
  /** The messages that are drawn beside the steps, by type. Leave out those that would give the answer away. */
  readonly arrows?: Readonly<Record<string, 'solid' | 'dashed'>>;
  /** Leaves out a message that arrives in this step, where only some of its type give the answer away. */
  hidesArrow?(type: string, step: TakenStep): boolean;
  /** An event's sentence in the solution. Defaults to the protocol's sentences for its steps. */
  tell?(event: TraceEvent, trace: Trace): string | undefined;
  /** The solution's sentence for a step in which no event has one. Defaults to the step's own. */
  tellIdle?(step: TakenStep): string;
}

export interface ExamAction {
  /** Unique among the actions, and without a colon: `accept 2.P1`. */
  readonly id: string;
  /** The words on its button. Only a model of the form `safe` needs them. */
  readonly title?: string;
  /** The process that acts. */
  readonly by: ProcessId;
  /** Whom it can reach. A step chooses some of them. */
  readonly among?: readonly ProcessId[];
  /** A random step reaches one of these numbers of them. Defaults to any but none. */
  readonly counts?: readonly number[];
  /** Its chance in a random run. Defaults to 1. */
  readonly weight?: number;
  /** Makes its moves, and returns the step's sentence. That says what is done, and not what comes of it. */
  play(to: readonly ProcessId[]): string;
}

export interface ExamStep {
  /** The id of its action. */
  readonly action: string;
  readonly to: readonly ProcessId[];
}

export interface TakenStep extends ExamStep {
  readonly by: ProcessId;
  readonly says: string;
  /** The time of its last move. */
  readonly at: TrueTime;
}

export interface StateTable {
  readonly title?: string;
  readonly columns: readonly StateColumn[];
  /** A row keeps its name from step to step. */
  readonly rows: readonly { readonly name: string; readonly cells: readonly StateCell[] }[];
}

export interface StateColumn {
  readonly title: string;
  /** The form `paper` asks for such a column: the type to write, or the choices from value to words. A set's cell is sorted. */
  readonly takes?: 'number' | 'list' | 'set' | Readonly<Record<string, string>>;
}

/** A list is drawn like a log. undefined is an empty cell, which is never asked for. */
export type StateCell = string | number | readonly number[] | Interval | undefined;

/** A bar on an axis from 0 to `of`, such as an operation from its call to its answer. */
export interface Interval {
  readonly from: number;
  readonly to: number;
  readonly of: number;
}

interface Kind<State> {
  /** It begins with the form, and is in people's links and progress, so it never changes. */
  readonly id: string;
  readonly title: string;
  readonly model: ExamModel<State>;
}

/** Its questions come from random runs. */
export interface RandomKind<State> extends Kind<State> {
  readonly asks: string;
  /** The number of steps. A run also ends when no action has any weight. */
  readonly steps: Range;
  /** How much thought the state at the end takes. The draw prefers high numbers, and never takes 0. */
  interest(state: State, taken: readonly TakenStep[]): number;
}

/** Run it on paper: the steps are given, and the tables at the end are asked for. */
export interface PaperKind<State> extends RandomKind<State> {
  readonly form: 'paper';
  /** The draw prefers runs that the usual mistakes in these rules get wrong. */
  readonly rules: readonly Rule[];
  /** The rule that a wrong cell misses, for each asked column by its title. */
  readonly columnRules: Readonly<Record<string, string>>;
  /** What is shown of the state before the first step. */
  given?(start: State): readonly StateTable[];
  /** The reason for cells that no single step explains. */
  explain?(end: State): string;
}

/** Can this occur? A yes is the end of a run. A no is such a state, changed so that it violates a claim. */
export interface OccurKind<State> extends RandomKind<State> {
  readonly form: 'occur';
  /** A small change. It may well be a state that can occur. */
  alter(state: State, random: RandomSource): State;
  /** It must rest only on what is shown, and hold for every run of the algorithm, not only for those of the model. */
  violated(state: State): ViolatedClaim | undefined;
  /** For a state that can occur: why what looks wrong in it is allowed. It gets the end of the run that is shown. */
  explain?(state: State): string;
}

export interface ViolatedClaim {
  /** Its usual name: "Log Matching". */
  readonly claim: string;
  readonly because: string;
}

/** What is still possible? A question is asked only if each possibility has a run or a reason. */
export interface PossibleKind<State> extends RandomKind<State> {
  readonly form: 'possible';
  /** With `steps`, the student must work out the state first. */
  readonly shows: 'state' | 'steps';
  /** A last step that every run gets, such as the loss of all messages. */
  readonly closing?: string;
  possibilities(state: State): readonly Possibility<State>[];
}

export interface Possibility<State> {
  readonly words: string;
  /** Why no run of the algorithm gets there, from what is shown. */
  readonly whyNot: string | undefined;
  /** Without `whyNot`: the idea of the run that gets there. */
  readonly why?: string | undefined;
  isReached(state: State): boolean;
  /** Takes steps that should get there. Without it, random steps are tried. */
  plan?(take: (action: string, to?: readonly ProcessId[]) => boolean, run: HeldRun): void;
}

/** Is this change safe? The student breaks it with a run of their own. */
export interface SafeKind<State> extends Kind<State> {
  readonly form: 'safe';
  /** The ids of the safety claims that count. */
  readonly claims: readonly string[];
  /** What they say, where their own sentences speak of more than the question. */
  readonly promise?: string;
  readonly changes: readonly ExamChange[];
}

export interface ExamChange {
  /** The change in words, which do not hint at the answer. */
  readonly says: string;
  /** Lines to add to the scenario, such as `rule` and `set`. */
  readonly lines: string;
  /** Takes the place of the model's start. */
  readonly start?: string;
  /** For a safe change, the proof. For another, the idea of its run. */
  readonly why: string;
  /** Steps that break a claim, each as `action` or `action: A1 A2`. A safe change has none. */
  readonly brokenBy?: readonly string[];
}

export function exam<State>(kind: ExamKind<State>): ExamKind {
  // The cast is safe: a kind only gets states that its own model has read.
  return kind as ExamKind;
}

/** Choices that are their own words, for a column's `takes`. */
export function choicesOf(values: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(values.map((value) => [value, value]));
}

/** Numbered steps beside a diagram of their messages. */
export interface StepList {
  readonly steps: readonly Pick<TakenStep, 'by' | 'says'>[];
  readonly lanes: readonly ProcessId[];
  readonly arrows: readonly StepArrow[];
  readonly crashes: readonly StepArrow['from'][];
}

export interface StepArrow {
  /** `step` counts from 0. */
  readonly from: { readonly process: ProcessId; readonly step: number };
  readonly to: StepArrow['from'];
  readonly style: 'solid' | 'dashed';
}
