/** Splits a goal into parts that each concern one process's state or one event, and so can be looked for alone. */

import { comparing, roundOf } from '../../language/compile.ts';
import { type Comparison, isComparison, type Value } from '../../language/expression.ts';
import type { ProcessId } from '../../model/scenario.ts';
import { PLACES, type Place } from '../selection/selection.ts';
import { type EventPattern, type GoalExpression, type GoalTerm, subjectsAt } from './goal.ts';

export interface GoalPart {
  readonly kind: 'state' | EventPattern['kind'];
  readonly name: string | undefined;
  /** The processes that it names. A variable may be any. */
  readonly places: readonly (readonly [Place, ProcessId])[];
  readonly test: PartTest | undefined;
}

/** A comparison of a field with a literal. */
export interface PartTest {
  readonly path: readonly string[];
  readonly by: Comparison;
  readonly value: Value;
  readonly isNegated: boolean;
}

/** What must occur somewhere in a run for a condition to become true. */
export type Need = GoalPart | { readonly kind: 'all' | 'any'; readonly needs: readonly Need[] };

const NOTHING: Need = { kind: 'all', needs: [] };
const MIRRORED = { '=': '=', '!=': '!=', '<': '>', '<=': '>=', '>': '<', '>=': '<=' } as const;

export function needOf(condition: GoalExpression, isNegated = false): Need {
  if (condition.kind === 'constant') return NOTHING;
  if (condition.kind === 'term') return needOfTerm(condition.term, isNegated);
  const { kind, parts } = condition;
  const [left, right] = parts;
  if (kind === 'not' && left !== undefined) return needOf(left, !isNegated);
  if (kind === 'and' || kind === 'or')
    return { kind: (kind === 'and') === isNegated ? 'any' : 'all', needs: parts.map((one) => needOf(one, isNegated)) };
  if (!isComparison(kind) || left === undefined || right === undefined) return NOTHING;
  if (right.kind === 'constant') return needOfComparison(left, { path: [], by: kind, value: right.value, isNegated });
  if (left.kind !== 'constant') return NOTHING;
  return needOfComparison(right, { path: [], by: MIRRORED[kind], value: left.value, isNegated });
}

export function partsOf(need: Need): readonly GoalPart[] {
  return 'needs' in need ? need.needs.flatMap(partsOf) : [need];
}

/** The highest number or round that a field must have; 0 if the parts name none. */
export function heightOf(parts: readonly GoalPart[]): number {
  return Math.max(0, ...parts.map(({ test }) => roundOf(test?.value) || 0));
}

export function passes({ by, value, isNegated }: PartTest, actual: Value): boolean {
  const holds = comparing<Value>(
    by,
    (one) => one,
    () => value,
  );
  return holds(actual) !== isNegated;
}

function needOfTerm(term: GoalTerm, isNegated: boolean): Need {
  if (term.kind === 'some' || term.kind === 'all') return needOf(term.body, isNegated);
  // A latch is false until something happens.
  if (term.kind !== 'latch' || isNegated) return NOTHING;
  const { event, condition } = term.latch;
  return { kind: 'all', needs: [...(event === undefined ? [] : partsOfEvent(event)), needOf(condition)] };
}

function needOfComparison(compared: GoalExpression, test: PartTest): Need {
  const isLength = compared.kind === 'length';
  const operand = isLength ? compared.parts[0] : compared;
  if (operand?.kind !== 'term') return NOTHING;
  const { term } = operand;
  if (term.kind === 'count') return passes(test, 0) ? NOTHING : needOf(term.body);
  if (term.kind !== 'field') return NOTHING;
  const places: GoalPart['places'] = typeof term.subject === 'string' ? [['on', term.subject]] : [];
  const tests = byEntry({ ...test, path: isLength ? [...term.path, 'length'] : term.path });
  return { kind: 'all', needs: tests.map((one) => ({ kind: 'state', name: undefined, places, test: one })) };
}

/** The event itself, and the event with each of its tests. */
function partsOfEvent({ kind, name, places: all, tests }: EventPattern): readonly GoalPart[] {
  const places = PLACES.flatMap((place): GoalPart['places'] => {
    const [subject, ...others] = subjectsAt(place, all);
    return typeof subject === 'string' && others.length === 0 ? [[place, subject]] : [];
  });
  const ofFields = tests.flatMap(({ path, by, value }) =>
    value.kind === 'constant' ? byEntry({ path, by, value: value.value, isNegated: false }) : [],
  );
  return [undefined, ...ofFields].map((test) => ({ kind, name, places, test }));
}

/** `log = [3,5]` needs `log[1] = 3`, `log[2] = 5` and `length(log) = 2`. */
function byEntry(test: PartTest): readonly PartTest[] {
  const { path, by, value, isNegated } = test;
  if (!Array.isArray(value) || by !== (isNegated ? '!=' : '=')) return [test];
  const is = (name: string, value: number): PartTest => ({ path: [...path, name], by: '=', value, isNegated: false });
  return [...value.map((entry, index) => is(`${index + 1}`, entry)), is('length', value.length)];
}
