import type { ProcessId } from '../../model/scenario.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { choicesOf, compiled, fieldIn, keyOf, type Latched, processOf, type Scope } from './evaluate.ts';
import { type Goal, type GoalExpression, type GoalFact, type GoalStage, isStage } from './goal.ts';
import { pathText } from './values.ts';

/** The fields that make a reached goal true. `before`: the latches that were set before it was. */
export function goalFacts(
  { condition, reads, cards }: Goal,
  protocol: ProtocolDefinition,
  world: LiveWorld,
  before: Latched,
  latched: Latched,
  outer: readonly ProcessId[] = [],
): readonly GoalFact[] {
  const scopeOf = (bound: Scope['bound']) => ({ world, protocol, reads, cards, bound, latched, unknown: undefined });
  const factsIn = (part: GoalExpression, bound: Scope['bound']): readonly GoalFact[] => {
    if (part.kind === 'constant') return [];
    if (part.kind !== 'term') {
      const reason = part.kind === 'or' ? part.parts.find((one) => compiled(one)(scopeOf(bound))) : undefined;
      return (reason ? [reason] : part.parts).flatMap((one) => factsIn(one, bound));
    }
    const { term } = part;
    if (term.kind === 'process') return [];
    if (term.kind === 'latch') {
      const key = keyOf(term.latch, bound);
      return Object.hasOwn(latched, key) && !Object.hasOwn(before, key) ? factsIn(term.latch.condition, bound) : [];
    }
    if (term.kind === 'field') {
      const scope = scopeOf(bound);
      const value = fieldIn(scope, term.subject, term.path);
      const field = pathText(term.path);
      return value === undefined ? [] : [{ process: processOf(term.subject, scope), field, value }];
    }
    const all = choicesOf(term.variables, true).map((choice) => [...bound, ...choice]);
    const holds = compiled(term.body);
    const chosen = all.filter((one) => holds(scopeOf(one))).slice(0, term.kind === 'some' ? 1 : undefined);
    return (chosen.length > 0 ? chosen : all).flatMap((one) => factsIn(term.body, one));
  };
  return factsIn(condition, outer);
}

/** The stages of a goal that have become true between `before` and `latched`. */
export function goalStages(
  goal: Goal,
  protocol: ProtocolDefinition,
  world: LiveWorld,
  before: Latched,
  latched: Latched,
): readonly GoalStage[] {
  const isNew = (key: string) => Object.hasOwn(latched, key) && !Object.hasOwn(before, key);
  return goal.latches.filter(isStage).flatMap((latch, place) => {
    const bound = choicesOf(latch.variables, true).find((one) => isNew(keyOf(latch, one)));
    const facts = bound && goalFacts({ ...goal, condition: latch.condition }, protocol, world, before, latched, bound);
    return facts ? [{ number: place + 1, at: world.now, facts }] : [];
  });
}
