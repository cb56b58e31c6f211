/** Validates the roles, conditions and kinds of message of faults and requests. */

import { listed, quote, unknownWord } from '../../base/sentences.ts';
import { partsWithin } from '../../language/expression.ts';
import type { Micros, ProcessId, Scenario } from '../../model/scenario.ts';
import { displayName } from '../../sim/display-name.ts';
import type { Goal, GoalExpression, Ranges } from '../../sim/goal/goal.ts';
import { spelled } from '../../sim/goal/known-words.ts';
import { type GoalNames, goalNames } from '../../sim/goal/names.ts';
import { readGoal } from '../../sim/goal/read-goal.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { endingOf, type Line, messagesIn, processesIn, type Times } from '../../sim/staging/lines.ts';
import { readMessages } from '../../sim/staging/read-messages.ts';
import { readRole, roleWord } from '../../sim/staging/roles.ts';
import { hasStaged, IT, REST, writtenOf } from '../../sim/staging/written.ts';
import { FAULT_SYNTAX, WHEN_FIELDS } from '../fault-syntax.ts';
import { MAX_CONDITION_COST, MAX_WATCHING } from '../limits.ts';
import type { ProblemList } from '../problems.ts';
import { isSetting } from '../text/read-timed-line.ts';
import type { Cast } from './cast.ts';

export interface LineContext {
  readonly protocol: ProtocolDefinition;
  readonly cast: Cast;
  readonly names: NonNullable<Scenario['names']>;
  readonly roles: readonly string[];
  readonly problems: ProblemList;
}

type Timed = Partial<Record<'at' | 'until' | 'after' | 'for', Micros>> & { readonly when?: string };

/** With `when`, the times count from the moment at which the condition becomes true. */
export function readTimes(entry: Timed, path: string, problems: ProblemList): Times {
  const { when, after, at = after ?? 0, until } = entry;
  if (when === undefined && entry.at === undefined) problems.add(`${path}.at`, 'is missing');
  else if (when === undefined && after !== undefined)
    problems.add(`${path}.after`, 'needs a condition: begin the line with when "…"');
  else if (when !== undefined && (entry.at ?? until) !== undefined)
    problems.add(path, 'has a condition, so its times are `after` and `for`');
  else if (until !== undefined && entry.for !== undefined) problems.add(`${path}.for`, 'the line has an end already');
  return [at, entry.for === undefined ? until : at + entry.for];
}

/** A process's own name comes before a role, in any capitals and also as the page shows it. */
export function namedFirst(word: string, { protocol, cast, names, roles }: LineContext): string {
  const lanes = [...cast.processes, ...cast.clients];
  if (lanes.includes(word) || !readRole(word, [...roles, IT, REST])) return word;
  const [shown, other] = lanes.filter((id) => spelled(word, [roleWord(displayName(protocol, { ...cast, names }, id))]));
  return spelled(word, lanes) ?? (other === undefined ? shown : undefined) ?? word;
}

/** Whether the word is a process or can stand for one. If not, reports a problem at `path`. */
export function standsForProcess(
  word: ProcessId,
  path: string,
  { cast, roles, protocol, problems }: LineContext,
): boolean {
  if ([...cast.processes, ...cast.clients, IT, REST].includes(word) || readRole(word, roles)) return true;
  const known = /^[A-Za-z]\d*$/.test(word) ? [] : protocol.roles.map(({ id }) => roleWord(id));
  const what = 'no process of this run';
  problems.add(
    path,
    known.length === 0
      ? unknownWord(word, what, cast.processes)
      : unknownWord(word, `${what}${listed(cast.processes)}, and no role`, known),
  );
  return false;
}

/** For a scenario that is valid otherwise, since the names of a goal come from its first state. */
export function checkStaged(scenario: Scenario, protocol: ProtocolDefinition, problems: ProblemList): void {
  checkVias(scenario, protocol, problems);
  if (!hasStaged(scenario)) return;
  const names = goalNames(scenario, protocol);
  let watching = 0;
  let cost = 0;
  for (const list of ['workload', 'faults'] as const)
    for (const [index, { staged }] of scenario[list].entries()) {
      if (staged === undefined) continue;
      const { line, condition } = staged;
      const path = `${list}[${index}]`;
      watching += Number((condition ?? endingOf(line) ?? messagesIn(line)) !== undefined);
      if (watching > MAX_WATCHING)
        return problems.add(path, `at most ${MAX_WATCHING} lines can have a condition or a kind of message`);
      const wrong = wrongTarget(line, condition !== undefined, names);
      if (wrong !== undefined) problems.add(path, wrong);
      cost += checkCondition(condition, `${path}.when`, names, problems);
      cost += checkCondition(endingOf(line), `${path}.ends`, names, problems);
      if (cost > MAX_CONDITION_COST)
        return problems.add(
          `${path}.when`,
          'the conditions are too costly to test after every step: use fewer variables, roles and counted events',
        );
    }
}

/** Returns its cost. */
function checkCondition(text: string | undefined, path: string, names: GoalNames, problems: ProblemList): number {
  const goal = text === undefined ? undefined : readGoal(text, names);
  const error = goal?.ok ? goal.value.misfit : goal?.error;
  if (error !== undefined) problems.add(path, error);
  return goal?.ok ? costOf(goal.value) : 0;
}

function wrongTarget(line: Line, hasCondition: boolean, names: GoalNames): string | undefined {
  const text = messagesIn(line);
  const fields = { ...WHEN_FIELDS, ...('kind' in line && FAULT_SYNTAX[line.kind].fields) };
  // Its line of text must read back the same.
  if (text && (/^\S*=|"|[^\S ]| {2}|^ | $/.test(text) || text.split(' ').some((word) => isSetting(word, fields))))
    return `${quote(text)} must begin with a kind of message, and have single blanks, single quotes and no settings`;
  const messages = text === undefined ? undefined : readMessages(text, names);
  if (messages?.ok === false) return messages.error;
  const words = [...processesIn(line), ...(messages?.value.places.flatMap(({ among }) => among) ?? [])];
  const has = (word: string) => words.includes(word) && !names.words.processes.includes(word);
  if (has(IT) && !hasCondition) return '"it" is the process that makes a condition true: begin the line with when "…"';
  if (has(REST) && !('groups' in line)) return '"rest" stands only in a partition, as in partition S1/rest';
  const taken =
    hasCondition && 'args' in line && Object.keys(line.args ?? {}).find((name) => Object.hasOwn(WHEN_FIELDS, name));
  return taken ? `${quote(taken)} cannot name an argument in a line with a condition` : undefined;
}

function checkVias(scenario: Scenario, protocol: ProtocolDefinition, problems: ProblemList): void {
  for (const [index, request] of scenario.workload.entries()) {
    const { via, op } = writtenOf(request).line;
    if (via === undefined) continue;
    const known = protocol.entryPoints?.(op, scenario) ?? [];
    const path = `workload[${index}].via`;
    if (known.length === 0) problems.add(path, `in ${protocol.id}, a client cannot choose whom it asks to ${op}`);
    else if ([...scenario.processes, ...scenario.clients].includes(via) && !known.includes(via))
      problems.add(path, `${via} is not a server that a client can ask to ${op}${listed(known)}`);
  }
}

/** So many copies of a latch count as one part of a condition. */
const COPIES_PER_PART = 8;

function costOf({ condition, latches }: Goal): number {
  const choices = (variables: Ranges) => variables.reduce((product, { range }) => product * range.length, 1);
  const of = (whole: GoalExpression): number =>
    partsWithin(whole).reduce(
      (sum, part) =>
        sum + (part.kind === 'term' && 'body' in part.term ? choices(part.term.variables) * of(part.term.body) : 1),
      0,
    );
  const operands = (latch: Goal['latches'][number]) => [
    latch.condition,
    ...(latch.event?.tests ?? []).map(({ value }) => value),
  ];
  // Each latch that is set copies all those that were set before.
  const slots = latches.reduce((sum, { variables }) => sum + choices(variables), 0);
  return latches
    .flatMap((latch) => operands(latch).map((one) => choices(latch.variables) * of(one)))
    .reduce((a, b) => a + b, of(condition) + (slots * slots) / COPIES_PER_PART);
}
