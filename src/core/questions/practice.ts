/** What a topic offers for practice: the decisions to ask for, and the runs to find them in (docs/dev/exam-questions.md). */

import type { Value } from '../language/expression.ts';
import type { ProcessId } from '../model/scenario.ts';
import type { TraceEvent } from '../model/trace/trace-event.ts';
import type { Facts, Rule } from '../rules/rule.ts';
import type { ExamKind } from './exam.ts';

export type QuestionKind = DecisionKind | PictureKind | ExamKind;

export function isExam(kind: QuestionKind): kind is ExamKind {
  return 'form' in kind;
}

export function isOffered(kind: QuestionKind): boolean {
  return isExam(kind) || !kind.isRetired;
}

export type RandomFault = 'partition' | 'crash' | 'pause' | 'slow';

/** A scenario from which random runs are made. Each gets a new seed, and later times for its single operations. */
export interface Setting {
  readonly text: string;
  /** The faults that its runs may get. */
  readonly faults?: readonly RandomFault[];
}

interface Kind {
  /** It is in people's links and progress, so it never changes. */
  readonly id: string;
  /** What is practised: "Granting a vote". */
  readonly title: string;
  /** Set on the kinds of `teach/retired-questions` when they are loaded. */
  readonly isRetired?: boolean;
  readonly settings: readonly Setting[];
  /** A convention that the answer depends on. */
  readonly note?: string;
}

/** A question about a whole picture. */
export interface PictureKind extends Kind {
  readonly picture: 'timestamps' | 'concurrent' | 'history';
}

/** A question about what a process does in one step. */
export interface DecisionKind<State = unknown, Event = unknown> extends Kind {
  /** The type of the message that the process handles. Left out, any step that uses one of the rules. */
  readonly on?: string;
  readonly rules: readonly Rule[];
  /** Texts name processes by id. */
  asks(process: ProcessId): string;
  /** What the rules are for: one text that holds in every case, or one for each choice. */
  readonly why: string | Readonly<Record<string, string>> | ((step: Outcome<State, Event>) => string);
  /** The answers to press, from value to words, or the type of one to type. Defaults to yes and no. */
  readonly takes?: Readonly<Record<string, string>> | 'number' | 'time' | 'list';
  /** Whether the question fits this step. */
  where?(step: Situation<State, Event>): boolean;
  /** The process's state, as far as the answer depends on it. Defaults to the facts of the one rule, by their meanings. */
  knows?(step: Situation<State, Event>): Given;
  /** The same of the message. */
  carries?(step: Situation<State, Event>): Given;
  /** Where a process counts messages: the senders so far. A second message from one of them is a trap. */
  counted?(before: State): readonly ProcessId[];
  /** Reads what the process did. Defaults to the result of the last rule. */
  answer?(step: Outcome<State, Event>): Value | undefined;
  /** For a typed answer that is mostly the same: this is true of half of the questions. */
  balances?(step: Outcome<State, Event>): boolean;
}

/** Values by label. */
export type Given = Readonly<Record<string, Value | Cells>>;

/** A stretch of a log: a number for each entry, and the index of the first. */
export interface Cells {
  readonly cells: readonly number[];
  readonly first: number;
}

/** A process as it is about to handle an event. */
export interface Situation<State, Event> {
  readonly before: State;
  readonly event: Event;
  /** Of the rules that it then uses. */
  readonly facts: Facts;
}

export interface Outcome<State, Event> extends Situation<State, Event> {
  readonly after: State;
  readonly events: readonly TraceEvent[];
}

/** Declares a question. `State` is that of the machine that has the rules, and `Event` the message named by `on`. */
export function decision<State = unknown, Event = unknown>(kind: DecisionKind<State, Event>): QuestionKind {
  // The cast is safe: a question only sees steps that use its rules, and those have this `State` and `Event`.
  return kind as DecisionKind;
}

/** A field of the first message of this type, or step of this name, among the events. More names reach inside it. */
export function fieldOf(events: readonly TraceEvent[], name: string, ...path: readonly string[]): Value | undefined {
  const [found] = events.flatMap((event) => {
    if (event.kind === 'send' && event.type === name) return [event.payload];
    return event.kind === 'step' && event.name === name ? [event.detail] : [];
  });
  // Payloads have no static type here, so the caller states the type of the field.
  return path.reduce<unknown>((part, field) => (part as Facts | undefined)?.[field], found) as Value | undefined;
}
