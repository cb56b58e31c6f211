/** Evaluates the parts of a goal in one state of a run. */

import { present } from '../../base/assert.ts';
import { type Compiled, compile } from '../../language/compile.ts';
import type { Json, ProcessId } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import type { Goal, GoalExpression, GoalTerm, Latch, Ranges, Subject } from './goal.ts';
import { fieldValue } from './names.ts';
import { follow, valueOfJson } from './values.ts';

/** The latches that are set, each with its event if it has one. A key is the latch's index and its variables' processes. */
export type Latched = Readonly<Record<string, EventId | null>>;

/** Changed while one state is judged. */
export interface Scope {
  readonly world: LiveWorld;
  readonly protocol: ProtocolDefinition;
  readonly reads: Goal['reads'];
  readonly cards: Goal['cards'];
  /** The process of each variable. */
  bound: readonly ProcessId[];
  latched: Latched;
  unknown: string | undefined;
}

export function keyOf({ index, variables }: Latch, bound: readonly ProcessId[]): string {
  return `${index} ${bound.slice(0, variables.length)}`;
}

export function choicesOf(variables: Ranges, areDistinct: boolean): readonly (readonly ProcessId[])[] {
  return variables.reduce<readonly (readonly ProcessId[])[]>(
    (choices, { range }) =>
      choices.flatMap((some) => range.flatMap((id) => (areDistinct && some.includes(id) ? [] : [[...some, id]]))),
    [[]],
  );
}

export function compiled(expression: GoalExpression): Compiled<Scope> {
  return compile(withLengths(expression), compileTerm);
}

/** The language's own `length` takes only lists of numbers. */
function withLengths(expression: GoalExpression): GoalExpression {
  if (!('parts' in expression)) return expression;
  const [list] = expression.parts;
  if (expression.kind === 'length' && list?.kind === 'term' && list.term.kind === 'field')
    return { ...list, term: { ...list.term, path: [...list.term.path, 'length'] } };
  return { ...expression, parts: expression.parts.map(withLengths) };
}

function compileTerm(term: GoalTerm): Compiled<Scope> {
  if (term.kind === 'latch') return ({ latched, bound }) => keyOf(term.latch, bound) in latched;
  if (term.kind === 'process') return (scope) => processOf(term.subject, scope);
  if (term.kind === 'field')
    return (scope) => {
      const json = fieldIn(scope, term.subject, term.path);
      return json === undefined ? undefined : valueOfJson(json);
    };
  const body = compiled(term.body);
  const choices = choicesOf(term.variables, true);
  return (scope) => {
    const outer = scope.bound;
    const holds = (choice: readonly ProcessId[]) => {
      scope.bound = [...outer, ...choice];
      return body(scope) === true;
    };
    const result =
      term.kind === 'count' ? choices.filter(holds).length : choices[term.kind === 'all' ? 'every' : 'some'](holds);
    scope.bound = outer;
    return result;
  };
}

export function fieldIn(scope: Scope, subject: Subject, path: readonly string[]): Json | undefined {
  const { world, reads } = scope;
  const [field = ''] = path;
  const id = processOf(subject, scope);
  if (!reads.get(id)?.has(field)) return undefined;
  const value = fieldValue(scope, id, world.snapshotOf(id), world.statusOf(id) !== 'crashed', field);
  const json = follow(value, path.slice(1));
  if (json === undefined) scope.unknown = path.join('.');
  return json;
}

export function processOf(subject: Subject, { bound }: Scope): ProcessId {
  return typeof subject === 'string' ? subject : present(bound[subject], 'variable');
}
