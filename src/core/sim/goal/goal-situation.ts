/** A scenario's goal as a situation of its protocol, so that runs, views and searches treat it like any other. */

import type { Scenario } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { LiveWorld, Situation } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import type { Latched } from './evaluate.ts';
import { goalFacts, goalStages } from './facts.ts';
import { GOAL, type Goal, type GoalFact, type GoalStage } from './goal.ts';
import { type GoalMemory, goalJudge } from './judge-goal.ts';
import { knownWords } from './known-words.ts';
import { goalNames } from './names.ts';
import { readGoal } from './read-goal.ts';

interface Memory extends GoalMemory {
  readonly stages: readonly GoalStage[];
  /** The most telling event of the current step. */
  readonly last?: EventId;
  /** Set once the goal is reached: only the first time counts. */
  readonly facts?: readonly GoalFact[];
}

const MAX_CACHED = 16;

const withGoals = new WeakMap<ProtocolDefinition, Map<string, ProtocolDefinition>>();
const plain = new WeakMap<ProtocolDefinition, ProtocolDefinition>();

export function withoutGoal(protocol: ProtocolDefinition): ProtocolDefinition {
  return plain.get(protocol) ?? protocol;
}

/** The goal takes the place of a situation in code that is also called `goal`. */
export function withGoal(scenario: Scenario, protocol: ProtocolDefinition): ProtocolDefinition {
  const { goal: text, processes, clients } = scenario;
  if (text === undefined) return protocol;
  const known = withGoals.get(protocol) ?? new Map<string, ProtocolDefinition>();
  const words = Object.values(knownWords(scenario, protocol)).flat();
  const key = `${processes} ${clients} ${text} ${words.filter((word) => text.toLowerCase().includes(word.toLowerCase()))}`;
  const cached = known.get(key);
  if (cached !== undefined) return cached;
  const goal = readGoal(text, goalNames(scenario, protocol));
  // A run that is made only for comparison may lack a process that the goal names.
  if (!goal.ok) return protocol;
  const situations = [situationOf(text, goal.value, protocol), ...protocol.situations.filter(({ id }) => id !== GOAL)];
  const made = { ...protocol, situations };
  if (known.size >= MAX_CACHED) known.clear();
  withGoals.set(protocol, known.set(key, made));
  plain.set(made, protocol);
  return made;
}

/** Why the protocol's goal gets no answer; undefined if it gets one. */
export function misfitOf({ situations }: ProtocolDefinition): string | undefined {
  return situations.find(({ goal }) => goal)?.goal?.misfit;
}

/** The step names and event kinds that it asks about. */
export function topicsOf({ latches }: Goal): readonly string[] {
  return latches.flatMap(({ event }) => (event?.kind === 'step' ? event.name : event?.kind) ?? []);
}

function situationOf(title: string, goal: Goal, protocol: ProtocolDefinition): Situation<Memory> {
  const judge = goalJudge(goal, protocol);
  const topics = topicsOf(goal);
  const afterStep = (memory: Memory, world: LiveWorld): readonly [Memory, EventId[] | undefined] => {
    if (memory.facts !== undefined) return [memory, undefined];
    const { last, beforeStep: before = memory.latched } = memory;
    const { memory: next, isReached } = judge.endStep(memory, world);
    // A latch on a state has no event of its own, so it takes that of its step.
    const dated = ([key, id]: [string, EventId | null]) => [
      key,
      Object.hasOwn(before, key) ? id : (id ?? last ?? null),
    ];
    const latched: Latched =
      next.latched === before ? before : Object.fromEntries(Object.entries(next.latched).map(dated));
    const stages =
      isReached || latched === before
        ? memory.stages
        : [...memory.stages, ...goalStages(goal, protocol, world, before, latched)];
    if (!isReached) return [{ latched, stages }, undefined];
    const earlier = Object.values(latched).filter((id): id is EventId => id !== null && id !== last);
    const facts = goalFacts(goal, protocol, world, before, latched);
    return [{ latched, stages, facts }, [...new Set(earlier), ...(last === undefined ? [] : [last])]];
  };
  return {
    id: GOAL,
    title,
    goal,
    on: ['*'],
    start: { latched: {}, stages: [] },
    observe(memory, world, event) {
      const isAsked = memory.facts === undefined && topics.includes(event.kind === 'step' ? event.name : event.kind);
      const next = isAsked ? judge.observe(memory, world, event).memory : memory;
      const isSelected = (id: EventId | undefined) => Object.values(next.latched).some((one) => one === id);
      // A step says more than the message that led to it, and an event that the goal selects says most.
      const isTelling = event.process !== undefined && (memory.last === undefined || event.kind === 'step');
      const isLast = isSelected(event.id) || (isTelling && !isSelected(memory.last));
      return [{ ...memory, ...next, ...(isLast && { last: event.id }) }, undefined];
    },
    afterStep,
  };
}
