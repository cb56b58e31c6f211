/** A goal or condition in words, so that its writer can see what was understood. */

import * as strings from '#strings/paraphrase.ts';
import { partsWithin } from '../../core/language/expression.ts';
import { type GoalExpression, type GoalTerm, isStage, type Latch, within } from '../../core/sim/goal/goal.ts';
import { pathText } from '../../core/sim/goal/values.ts';
import { tellExpression } from './tell-expression.ts';
import { tellSelection } from './tell-selection.ts';

/** `scope`: what each variable is called. */
export function tellGoal(whole: GoalExpression, scope: readonly string[] = []): string {
  if (whole.kind === 'term') return tellTerm(whole.term, scope);
  const tell = (part: GoalExpression) => tellGoal(part, scope);
  const [first, second] = whole.kind === 'and' ? whole.parts : [];
  const latch = first && latchOf(first);
  if (latch?.isCounting) {
    const earlier = partsWithin(whole).filter((part) => latchOf(part)?.isCounting);
    return strings.repeated(tell(latch.condition), earlier.length + 1);
  }
  // `once(a) and b` has the same form as `a then b`, but does not order the events of b.
  const next = second && within(second).map(latchOf).filter(Boolean);
  const isOrder = latch && isStage(latch) && next && (next.length === 0 || next.some((one) => one?.after === latch));
  return isOrder ? strings.andThen(tell(latch.condition), tell(second)) : tellExpression(whole, tell);
}

function tellTerm(term: GoalTerm, scope: readonly string[]): string {
  if (term.kind === 'latch') return tellLatch(term.latch, scope);
  if ('subject' in term) {
    const who = typeof term.subject === 'string' ? term.subject : (scope[term.subject] ?? '');
    return term.kind === 'process' ? who : strings.fieldOf(pathText(term.path), who);
  }
  // A role and `count(role = leader)` have variables that the text does not name.
  const free = [...'pqrstuvw'].filter((letter) => !scope.includes(letter));
  const names = term.variables.map(({ name }, index) => (/^\S+$/.test(name) ? name : (free[index] ?? '')));
  const phrases = { some: strings.forSome, all: strings.forAll, count: strings.howMany };
  return phrases[term.kind](names.join(', '), tellGoal(term.body, [...scope, ...names]));
}

function tellLatch({ event, condition }: Latch, scope: readonly string[]): string {
  if (event === undefined) return strings.once(tellGoal(condition, scope));
  const clause = tellSelection(event, (operand) => tellGoal(operand, scope));
  const [first, ...others] = provisosIn(condition).map((part) => tellGoal(part, scope));
  return first
    ? strings.leaving(
        clause,
        others.reduce((one, other) => strings.and(one, other), first),
      )
    : clause;
}

/** An event without `while` has the condition `true`, to which the tests of its roles are added. */
function provisosIn(condition: GoalExpression): readonly GoalExpression[] {
  const last = partsWithin(condition).at(-1);
  if (last?.kind !== 'constant' || last.type !== 'condition') return [condition];
  return 'parts' in condition ? condition.parts.flatMap(provisosIn) : [];
}

function latchOf(part: GoalExpression): Latch | undefined {
  return part.kind === 'term' && part.term.kind === 'latch' ? part.term.latch : undefined;
}
