/** Tells that a run reaches its goal, or a `sometimes` of its code (docs/dev/moments.md). */
import { fromTrace, type Words } from '#say';
import * as strings from '#strings/moments.ts';
import { own } from '../core/base/own.ts';
import { abridged, asSentence, joined, timeText } from '../core/base/words.ts';
import { holdAt, lastMoveAt } from '../core/hand/play.ts';
import { tellRole } from '../core/sim/define/tell.ts';
import { type Simulation, situationMemories } from '../core/sim/engine/simulation.ts';
import { GOAL, type Goal, type GoalFact, type GoalStage, isStated } from '../core/sim/goal/goal.ts';
import type { Match } from '../core/sim/protocol/claims.ts';

/** Where the scenario's own situations occur, the earliest first. */
export function statedMatches({ protocol, matches }: Simulation): readonly Match[] {
  const stated = protocol.situations.filter(isStated);
  return stated.length === 0 ? [] : matches.filter(({ situation }) => stated.some(({ id }) => id === situation));
}

/** Where the run reaches what it is for: its goal, or a situation at its last move, as a search leaves it. */
export function successOf(run: Simulation): Match | undefined {
  const all = statedMatches(run);
  const isLast = ({ at }: Match) => endsHeld(run) && at >= lastMoveAt(run.scenario, run.reached - 1);
  return all.find(({ situation }) => situation === GOAL) ?? (hasGoal(run) ? undefined : all.find(isLast));
}

export function hasGoal({ protocol }: Simulation): boolean {
  return protocol.situations.some((one) => one.id === GOAL && isStated(one));
}

/** Work then waits for the user's next move, not for the system. */
export function endsHeld({ scenario, reached }: Simulation): boolean {
  return holdAt(scenario, reached - 1) !== undefined;
}

/** With `isDated`, for any time but its own. `event` is the sentence of what happened then. */
export function tellMatch(run: Simulation, { situation, at }: Match, isDated = false, event: Words = ''): Words {
  const time = timeText(at);
  if (situation !== GOAL) return isDated ? strings.wasSeenAt(situation, time) : strings.isSeen(situation);
  return joined([isDated ? strings.reachedAt(time) : strings.isReached, event, ...tellFacts(run, factsOf(run))]);
}

export function goalOf({ protocol }: Simulation): Goal | undefined {
  return protocol.situations.find(({ goal }) => goal)?.goal;
}

/** The stages of the goal that became true before the whole. */
export function stagesOf(run: Simulation): readonly GoalStage[] {
  return memoryOf(run).stages ?? [];
}

export function tellStage(run: Simulation, { number, facts }: GoalStage): Words {
  return joined([strings.partIsTrue(number), ...tellFacts(run, facts)]);
}

/** The values that the reached goal rests on. */
export function factsOf(run: Simulation): readonly GoalFact[] {
  return memoryOf(run).facts ?? [];
}

function memoryOf(run: Simulation): { readonly facts?: readonly GoalFact[]; readonly stages?: readonly GoalStage[] } {
  const place = run.protocol.situations.findIndex(({ goal }) => goal);
  return place < 0 ? {} : Object(situationMemories(run)[place]);
}

/** Processes of which the same is said share a sentence. */
function tellFacts(run: Simulation, facts: readonly GoalFact[]): readonly Words[] {
  const textOf = ({ value }: GoalFact) =>
    abridged(
      JSON.stringify(value ?? 'none')
        .replace(/{"round":(\d+),"process":"(\w+)"}/g, '$1.$2')
        .replace(/"/g, ''),
      40,
    );
  const grouped = (describe: (some: readonly GoalFact[]) => string, tell: typeof tellRoles) => {
    const ids = run.scenario.processes;
    const said = ids.map((id) => describe(facts.filter(({ process }) => process === id)));
    return [...new Set(said)].filter(Boolean).map((words) => {
      const names = ids.filter((_, lane) => said[lane] === words);
      return tell(names, names.length, words);
    });
  };
  const distinct = (words: readonly string[]) => [...new Set(words)].join(', ');
  const { roles, fieldNotes = {} } = run.protocol;
  const tellRoles = (names: readonly string[], count: number, id: string) => {
    const { title = id, says = `is ${title}` } = roles.find((one) => one.id === id) ?? {};
    if (says === `is ${title}`) return strings.haveRole(names, count, title);
    return joined(names.map((name) => fromTrace(asSentence(tellRole(name, says, undefined)))));
  };
  const tellField = (fact: GoalFact) => {
    const note = own(fieldNotes, fact.field);
    return `${fact.field} = ${textOf(fact)}${note ? ` (${note})` : ''}`;
  };
  return [
    ...grouped((some) => distinct(some.filter(({ field }) => field === 'role').map(textOf)), tellRoles),
    ...grouped((some) => distinct(some.filter(({ field }) => field !== 'role').map(tellField)), strings.haveFields),
  ];
}
