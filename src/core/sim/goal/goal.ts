/** A goal is a condition on the states and events of a run, in the language of rules (docs/goals.md). */
import { type Expression, partsWithin, type Value } from '../../language/expression.ts';
import type { Json, ProcessId, TrueTime } from '../../model/scenario.ts';
import type { FieldTest, Place, Selection } from '../selection/selection.ts';
import type { Snapshot } from '../statechart/machine.ts';

/** The id of the situation that a scenario's `goal` line becomes. */
export const GOAL = 'goal';

/** Whether the scenario itself states the situation, in its goal line or its code. The others are the protocol's. */
export function isStated({ goal, untimed }: { readonly goal?: Goal; readonly untimed?: object }): boolean {
  return goal !== undefined || untimed !== undefined;
}

/** A value that a reached goal rests on. */
export interface GoalFact {
  readonly process: ProcessId;
  /** With its path, as in `log[2]`. */
  readonly field: string;
  readonly value: Json;
}

/** What stands before a `then`, or in `once`, has become true. Stages count from 1. */
export interface GoalStage {
  readonly number: number;
  readonly at: TrueTime;
  readonly facts: readonly GoalFact[];
}

/** The role of a crashed process. */
export const DOWN = 'down';

/** The kinds of event that a goal can select. */
// biome-ignore format: a table
export const EVENT_WORDS = [
  'step', 'send', 'receive', 'timer', 'crash', 'restart', 'operation', 'respond', 'lost', 'pause', 'resume',
] as const;

export const QUANTIFIERS = ['some', 'all', 'count'] as const;

export type GoalExpression = Expression<GoalTerm>;

/** A process by its name, or a variable by its place among those in scope. */
export type Subject = ProcessId | number;

/** For each variable, the processes that it stands for. The name is empty in `count(role = leader)`. */
export type Ranges = readonly { readonly name: string; readonly range: readonly ProcessId[] }[];

export type GoalTerm =
  | { readonly kind: 'process'; readonly subject: Subject }
  | { readonly kind: 'field'; readonly subject: Subject; readonly path: readonly string[] }
  | { readonly kind: (typeof QUANTIFIERS)[number]; readonly variables: Ranges; readonly body: GoalExpression }
  | { readonly kind: 'latch'; readonly latch: Latch };

/** A part of a goal that stays true once it was: an event, `once(…)`, or what stands before `then`. */
export interface Latch {
  readonly index: number;
  readonly variables: Ranges;
  /** It counts only after this one. */
  readonly after: Latch | undefined;
  readonly event: EventPattern | undefined;
  readonly condition: GoalExpression;
  /** It stands for an earlier event of `2nd send Vote`. */
  readonly isCounting: boolean;
}

/** Whether the text has it before a `then`, or in `once`. */
export function isStage({ event, isCounting }: Latch): boolean {
  return event === undefined && !isCounting;
}

export type EventPattern = Selection<GoalExpression>;

export interface Goal {
  readonly cards: CardReaders;
  readonly condition: GoalExpression;
  /** Each comes after those that it depends on. */
  readonly latches: readonly Latch[];
  /** The fields that it reads of each process. */
  readonly reads: ReadonlyMap<ProcessId, ReadonlySet<string>>;
  /** Why its types do not fit. A release accepted such goals, so their scenarios still run, but they get no answer. */
  readonly misfit: string | undefined;
}

/** The expression and all those within it, also within its quantifiers and latches. */
export function within(whole: GoalExpression): readonly GoalExpression[] {
  return partsWithin(whole).flatMap((part) => {
    const term = part.kind === 'term' ? part.term : undefined;
    const inner = term && ('body' in term ? term.body : term.kind === 'latch' && term.latch.condition);
    return inner ? [part, ...within(inner)] : [part];
  });
}

/** The processes and variables that an event has at this place. */
export function subjectsAt(wanted: Place, places: EventPattern['places']): readonly Subject[] {
  return places
    .flatMap(({ place, among }) => (place === wanted ? among : []))
    .flatMap((one) => (one.kind === 'term' && one.term.kind === 'process' ? [one.term.subject] : []));
}

/** For each process, how to read each field of its card. */
export type CardReaders = ReadonlyMap<ProcessId, ReadonlyMap<string, (snapshot: Snapshot) => Json>>;

/** The tests of an event that compare a field with a fixed value. */
export function fixedTests({ tests }: EventPattern): readonly FieldTest<Value>[] {
  return tests.flatMap(({ value, ...test }) => (value.kind === 'constant' ? { ...test, value: value.value } : []));
}
