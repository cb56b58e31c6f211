/** Reads the messages of `drop 2nd Vote from S1 yes=true` as a goal's event `send …`. */

import { fail, ok, type Result } from '../../base/result.ts';
import type { MessageFilter } from '../../model/scenario.ts';
import { fixedTests, subjectsAt } from '../goal/goal.ts';
import type { GoalNames } from '../goal/names.ts';
import { readGoal } from '../goal/read-goal.ts';
import { ordinalIn } from '../selection/selection.ts';
import { readRole } from './roles.ts';
import { IT } from './written.ts';

/** The places of the result may be roles. */
export function readMessages(text: string, names: GoalNames): Result<Omit<MessageFilter, 'since'>, string> {
  const [first = '', ...others] = text.split(' ');
  const nth = others.length > 0 ? ordinalIn(first) : undefined;
  // A fault gives each role to one process, so here a role is read as a name.
  const roles = text.split(/\W+/).filter((word) => word === IT || readRole(word, names.roleNames));
  const goal = readGoal(`send ${nth ? others.join(' ') : text}`, { ...names, clients: [...names.clients, ...roles] });
  if (!goal.ok)
    return fail(
      goal.error.replace('a name that can follow "send"', 'a kind of message').replace(/(?<=Related:.*")send /g, ''),
    );
  const { condition, latches } = goal.value;
  const { event, condition: proviso } = latches[0] ?? {};
  const tests = event && fixedTests(event);
  if (!event || condition.kind !== 'term' || proviso?.kind !== 'constant' || tests?.length !== event.tests.length)
    return fail('messages are chosen by their kind, from, to and fixed values; other conditions belong in when "…"');
  const places = event.places.map((one) => ({ ...one, among: subjectsAt(one.place, [one]).map(String) }));
  return ok({ type: event.name, places, tests, nth });
}
