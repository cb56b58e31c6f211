/** The vacuity check: a complete search says little about a goal if a part of it never occurred even alone. */

import { atOnce } from '../../core/base/at-once.ts';
import type { Value } from '../../core/language/expression.ts';
import { type RunSample, sampleRuns, wordsOf } from '../../core/scenario/validate/field-samples.ts';
import { DOWN } from '../../core/sim/goal/goal.ts';
import { knownWords } from '../../core/sim/goal/known-words.ts';
import { type GoalPart, type Need, needOf, partsOf, passes } from '../../core/sim/goal/parts.ts';
import { valueOfJson } from '../../core/sim/goal/values.ts';
import { eventText } from '../../core/sim/selection/selection.ts';
import { situationNamed } from './never.ts';
import type { Sighting } from './sightings.ts';
import type { Task } from './task.ts';

/**
 * `unknown`: the part asks for a word that neither the scenario nor the protocol has. `far`: the budget may be too small
 * for it. `excluded`: the budget is enough for its like, as when a database aborts but never commits.
 */
const REASONS = ['unknown', 'far', 'excluded'] as const;

export interface Unseen {
  readonly part: GoalPart;
  readonly reason: (typeof REASONS)[number];
  /** All values that the part's field had. Empty if they are not known. */
  readonly values: readonly Value[];
}

/** The most doubtful part that the goal needs and that the search has not seen. */
export function unseenPart(task: Task, sightings: readonly Sighting[]): Unseen | undefined {
  const goal = situationNamed(task.protocol, task.claim)?.goal;
  if (goal === undefined) return undefined;
  const whole = needOf(goal.condition);
  const parts = partsOf(whole);
  const unmet = (need: Need): readonly Unseen[] => {
    if (!('needs' in need)) {
      const ofPart = sightings.filter(([index]) => parts[index] === need);
      return [judged(need, ofPart, task) ?? []].flat();
    }
    const each = need.needs.map(unmet);
    const hasWayOut = need.kind === 'any' && each.some(({ length }) => length === 0);
    return each.flat().filter(({ reason }) => !hasWayOut || reason === 'unknown');
  };
  return unmet(whole).toSorted((a, b) => REASONS.indexOf(a.reason) - REASONS.indexOf(b.reason))[0];
}

/** undefined if the part has occurred. */
function judged(part: GoalPart, sightings: readonly Sighting[], task: Task): Unseen | undefined {
  const { kind, test } = part;
  const values = sightings.flatMap(([, , isPlaced, json]) => (isPlaced ? [valueOfJson(json)] : []));
  if (values.some((value) => test === undefined || passes(test, value))) return undefined;
  // Without a timeout nothing is retried or taken over.
  const excluded = task.limits.timeouts > 0 ? 'excluded' : 'far';
  if (test === undefined) return { part, reason: sightings.length > 0 ? excluded : 'far', values: [] };
  // Of events that differ only in interchangeable processes, the search has only some.
  const arePartial = kind !== 'state' && task.scenario.processes.some((id) => JSON.stringify(values).includes(id));
  const unseen = (reason: Unseen['reason']) => ({ part, reason, values: arePartial ? [] : values });
  // Numbers grow with the budget, and words do not. Clients write `1` as a word.
  const takesWords = sightings.some(([, , , json]) => typeof json === 'string' || typeof json === 'boolean');
  const isWord = typeof test.value === 'string' && /^\p{L}/u.test(test.value);
  if (!isWord && !takesWords) return unseen('far');
  if (!isKnown(part, String(test.value), task)) return unseen(isWord && test.by === '=' ? 'unknown' : 'far');
  const owners = new Set(sightings.map(([, on]) => on));
  const states = new Set(sightings.map(([, on, , json]) => JSON.stringify([on, json])));
  const isActive = kind === 'state' ? states.size > owners.size : sightings.length > 0;
  return unseen(isActive ? excluded : 'far');
}

function isKnown({ kind, name, test }: GoalPart, word: string, { scenario, protocol }: Task): boolean {
  const path = test?.path ?? [];
  const roles = path[0] === 'role' ? [DOWN, ...protocol.roles.map(({ id }) => id)] : [];
  const given = Object.values(knownWords(scenario, protocol)).flat();
  if (['true', 'false', 'null', ...roles, ...given].includes(word)) return true;
  const owners = kind === 'state' ? scenario.processes : [eventText(kind, name)];
  const hasWord = (samples: readonly RunSample[]) => wordsOf({ owners, path }, samples).includes(word);
  return hasWord(atOnce(sampleRuns(scenario, protocol, hasWord)));
}
