/** Warns about a goal or condition that can be judged, but probably says something else than its writer meant. */

import type { Pieces } from '../../base/pieces.ts';
import type { Problem, Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { ambiguityIn } from '../../language/ambiguity.ts';
import { isComparison } from '../../language/expression.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import { ownersOf, typeProblemOf } from '../../sim/goal/check-types.ts';
import { type Goal, type GoalExpression, type GoalTerm, isStage, within } from '../../sim/goal/goal.ts';
import { type GoalNames, goalNames } from '../../sim/goal/names.ts';
import { readGoal } from '../../sim/goal/read-goal.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { eventText } from '../../sim/selection/selection.ts';
import { endingOf, messagesIn } from '../../sim/staging/lines.ts';
import { readMessages } from '../../sim/staging/read-messages.ts';
import { hasStaged } from '../../sim/staging/written.ts';
import { aboutRole, type Context, checkBySamples, type ValueCheck } from '../validate/check-values.ts';
import { sampleRuns } from '../validate/field-samples.ts';

/** Short runs may miss a rare field or word, so a warning never refuses a goal. */
export function* goalWarning(scenario: Scenario, protocol: ProtocolDefinition): Pieces<string | undefined> {
  if (scenario.goal === undefined) return undefined;
  const names = goalNames(scenario, protocol);
  const goal = readGoal(scenario.goal, names);
  if (!goal.ok || goal.value.misfit !== undefined) return undefined;
  const { condition } = goal.value;
  return warningOf(scenario.goal, condition, yield* contextFor([condition], scenario, protocol, names));
}

/** The same for conditions and kinds of message, where a typo would only make the line moot. */
export function* stagedWarnings(scenario: Scenario, protocol: ProtocolDefinition): Pieces<readonly Problem[]> {
  if (!hasStaged(scenario)) return [];
  const names = goalNames(scenario, protocol);
  const written = (['workload', 'faults'] as const).flatMap((list) =>
    scenario[list].flatMap(({ staged }, index) =>
      Object.entries({
        when: staged?.condition,
        ends: endingOf(staged?.line),
        message: staged && messagesIn(staged.line),
      }).flatMap(([field, text]) => {
        if (text === undefined) return [];
        const goal = field !== 'message' ? readGoal(text, names) : sendingOf(text, names);
        return goal.ok ? [{ path: `${list}[${index}].${field}`, field, text, goal: goal.value }] : [];
      }),
    ),
  );
  if (written.length === 0) return [];
  const context = yield* contextFor(
    written.map(({ goal }) => goal.condition),
    scenario,
    protocol,
    names,
  );
  return written.flatMap(({ path, field, text, goal: { condition, misfit } }) => {
    // `drop Vote to S1,S2` has only one reading.
    const warning =
      field !== 'message' ? warningOf(text, condition, context) : (misfit ?? checkValues(condition, context).warning);
    return warning === undefined ? [] : [{ path, message: `in ${quote(text)}, ${warning}` }];
  });
}

/** The goal that such a message is sent. */
function sendingOf(text: string, names: GoalNames): Result<Goal, string> {
  const messages = readMessages(text, names);
  if (!messages.ok) return messages;
  const { nth, places } = messages.value;
  const clients = [...names.clients, ...places.flatMap(({ among }) => among)];
  return readGoal(`send ${nth === undefined ? text : text.slice(text.indexOf(' '))}`, { ...names, clients });
}

function* contextFor(
  conditions: readonly GoalExpression[],
  scenario: Scenario,
  protocol: ProtocolDefinition,
  names: GoalNames,
): Pieces<Context> {
  const samples = yield* sampleRuns(scenario, protocol, (samples) =>
    conditions.every((condition) => {
      const { warning, isAllSeen } = checkValues(condition, { names, protocol, samples });
      return warning === undefined && isAllSeen;
    }),
  );
  return { names, protocol, samples };
}

function warningOf(text: string, condition: GoalExpression, context: Context): string | undefined {
  const parts = within(condition);
  const ofTerms = parts.map((part) => (part.kind === 'term' ? aboutTerm(part.term, context) : aboutCount(part)));
  return checkValues(condition, context).warning ?? ofTerms.find(Boolean) ?? ambiguityIn(text, parts);
}

function checkValues(condition: GoalExpression, context: Context): ValueCheck {
  return checkBySamples((evidence) => typeProblemOf(condition, evidence), context);
}

function aboutTerm(term: GoalTerm, context: Context): string | undefined {
  if (term.kind === 'latch' && term.latch.event === undefined && isTrueWithoutEvents(term.latch.condition))
    return 'at the start no event has happened, so "not" before "then" or in once(…) is true at once. To rule an event out, write "not … and (…)"';
  const several = term.kind === 'latch' && term.latch.event?.places.find(({ among }) => among.length > 1);
  if (several)
    return `"${several.place}" with several processes means any one of them; for all, write the event for each, with "and"`;
  if (!('body' in term)) return undefined;
  const { kind, variables, body } = term;
  const { processes, values } = context.names.words;
  const hiding = variables.find(({ name }) => name !== '' && [...processes, ...values].includes(name));
  if (hiding !== undefined)
    return `before ":", ${hiding.name} is a variable that stands for any process; call it p or q`;
  const counted = kind === 'count' && variables[0]?.name === '' ? aboutKinds(body, context) : undefined;
  if (counted !== undefined) return counted;
  const [field, role] = body.kind === '=' ? body.parts : [];
  const isRole = field?.kind === 'term' && field.term.kind === 'field' && field.term.path[0] === 'role';
  if (kind !== 'all' || !isRole || role?.kind !== 'constant' || context.names.roles === undefined) return undefined;
  const other = variables[0]?.range.find((id) => aboutRole(String(role.value), [id], context));
  return (
    other && `all(…) includes ${other}, which is never ${quote(String(role.value))}; name the processes, or count them`
  );
}

function isTrueWithoutEvents(part: GoalExpression): boolean {
  if (part.kind === 'and') return part.parts.every(isTrueWithoutEvents);
  if (part.kind === 'or') return part.parts.some(isTrueWithoutEvents);
  const [inner] = part.kind === 'not' ? part.parts : [];
  return inner !== undefined && isEvent(inner);
}

/** Also with an ordinal or a role, which the parser spells out. */
function isEvent(part: GoalExpression): boolean {
  if (part.kind === 'and') return part.parts.every(isEvent);
  if (part.kind !== 'term') return false;
  const { term } = part;
  return term.kind === 'some' ? isEvent(term.body) : term.kind === 'latch' && !isStage(term.latch);
}

/** A count of decisions includes the coordinator's, which is easy to forget. */
function aboutKinds(body: GoalExpression, { names, protocol }: Context): string | undefined {
  const fields = within(body).flatMap((part) =>
    part.kind === 'term' && part.term.kind === 'field' ? part.term.path.slice(0, 1) : [],
  );
  if (fields.length === 0 || fields.includes('role')) return undefined;
  const owners = fields.reduce<readonly ProcessId[]>(
    (some, field) => ownersOf(field, some, names),
    [...names.fields.keys()],
  );
  if (new Set(owners.map((id) => protocol.machineOf?.(id))).size < 2) return undefined;
  return `count(…) goes over ${owners.join(', ')}. To say so, write count(p: p.${fields[0]} …); to leave one out, add "and p != ${owners[0]}"`;
}

/** Many read `count(send Vote)` as a number of messages. With a named variable it is clear. */
function aboutCount(comparison: GoalExpression): string | undefined {
  const sides = 'parts' in comparison && isComparison(comparison.kind) ? comparison.parts : [];
  const [count] = sides.flatMap((side) => (side.kind === 'term' && side.term.kind === 'count' ? [side.term] : []));
  const event =
    count?.body.kind === 'term' && count.body.term.kind === 'latch' ? count.body.term.latch.event : undefined;
  if (event === undefined || count?.variables[0]?.name !== '') return undefined;
  if (sides.some((side) => side.kind === 'constant' && side.value === 0)) return undefined;
  const text = eventText(event.kind, event.name);
  return `count(…) counts processes, not events. To say so, write count(p: ${text} on p); to count events, write "2nd ${text}", "3rd …" and so on`;
}
