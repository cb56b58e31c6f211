/** Follows a goal through the steps of a run. The simulator and the searches share it. */

import { own } from '../../base/own.ts';
import type { TraceEvent } from '../../model/trace/trace-event.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { type Said, saidBy } from '../selection/said.ts';
import { type EventReader, matcherOf } from '../selection/selection.ts';
import { choicesOf, compiled, keyOf, type Latched, type Scope } from './evaluate.ts';
import type { Goal, GoalExpression, Latch } from './goal.ts';
import { follow, valueOfJson } from './values.ts';

export interface GoalMemory {
  readonly latched: Latched;
  /** Only within a step that has set a latch. */
  readonly beforeStep?: Latched;
}

export interface GoalJudge {
  /** `world` is already that of the end of the event's step. */
  observe(memory: GoalMemory, world: LiveWorld, event: TraceEvent): GoalJudgement;
  /** Judging the same state again changes nothing. */
  endStep(memory: GoalMemory, world: LiveWorld): GoalJudgement;
}

export interface GoalJudgement {
  readonly memory: GoalMemory;
  readonly isReached: boolean;
  /** A field that the goal asked for in vain, so that "never" may come from a misspelling. */
  readonly unknown: string | undefined;
}

/**
 * A goal is judged at the end of a step. Until then the step's events set their latches on trial, so that `then` can
 * tell their order.
 */
export function goalJudge({ condition, latches, reads, cards, misfit }: Goal, protocol: ProtocolDefinition): GoalJudge {
  const isReached = compiled(condition);
  const slots = (misfit === undefined ? latches : []).flatMap(slotsOf);
  const scopeOf = (world: LiveWorld, latched: Latched): Scope => ({
    world,
    protocol,
    reads,
    cards,
    bound: [],
    latched,
    unknown: undefined,
  });
  return {
    observe(memory, world, event) {
      const scope = scopeOf(world, memory.latched);
      const said = saidBy(event, world);
      // A process sends and answers from its new state.
      if (event.kind === 'send' || event.kind === 'respond') setStates(slots, scope, () => true);
      const before = { ...scope };
      for (const slot of said.on === undefined ? [] : slots) {
        // One event cannot stand both before and after `then`.
        if (isOpen(slot, before) && slot.matches?.(scope, { ...said, kind: event.kind }))
          scope.latched = { ...scope.latched, [slot.key]: event.id };
      }
      if (scope.latched !== before.latched) setStates(slots, scope, (slot) => !slot.holds(before));
      const { latched, unknown } = scope;
      const beforeStep = memory.beforeStep ?? memory.latched;
      return { memory: latched === memory.latched ? memory : { latched, beforeStep }, isReached: false, unknown };
    },
    endStep(memory, world) {
      const { latched: onTrial, beforeStep = onTrial } = memory;
      const scope = scopeOf(world, beforeStep);
      for (const slot of slots) {
        const event = slot.matches ? own(onTrial, slot.key) : null;
        if (event !== undefined && isOpen(slot, scope) && slot.holds(scope))
          scope.latched = { ...scope.latched, [slot.key]: event };
      }
      scope.bound = [];
      return {
        memory: scope.latched === onTrial ? memory : { latched: scope.latched },
        isReached: misfit === undefined && isReached(scope) === true,
        unknown: scope.unknown,
      };
    },
  };
}

/** A latch with one choice of its variables. */
interface Slot {
  readonly key: string;
  /** The key of the latch that must be set first. */
  readonly after: string | undefined;
  readonly holds: (scope: Scope) => boolean;
  /** undefined for a latch on a state. */
  readonly matches: ((scope: Scope, event: Observed) => boolean) | undefined;
}

type Observed = Said & { readonly kind: string };

function slotsOf(latch: Latch): readonly Slot[] {
  const holds = compiled(latch.condition);
  const matches = latch.event && matcherOf(latch.event, EVENT_READER);
  return choicesOf(latch.variables, false).map((bound) => ({
    key: keyOf(latch, bound),
    after: latch.after && keyOf(latch.after, bound),
    holds: (scope) => holds(Object.assign(scope, { bound })) === true,
    matches: matches && ((scope, event) => matches([Object.assign(scope, { bound }), event])),
  }));
}

function isOpen({ key, after }: Slot, { latched }: Scope): boolean {
  return !Object.hasOwn(latched, key) && (after === undefined || Object.hasOwn(latched, after));
}

function setStates(slots: readonly Slot[], scope: Scope, isDue: (slot: Slot) => boolean): void {
  for (const slot of slots)
    if (slot.matches === undefined && isOpen(slot, scope) && slot.holds(scope) && isDue(slot))
      scope.latched = { ...scope.latched, [slot.key]: null };
}

const EVENT_READER: EventReader<readonly [Scope, Observed], GoalExpression> = {
  part: ([, event], part) => event[part],
  field([scope, { data }], path) {
    const json = follow(data, path);
    if (json === undefined) scope.unknown = path.join('.');
    return json === undefined ? undefined : valueOfJson(json);
  },
  operand(operand) {
    const value = compiled(operand);
    return ([scope]) => value(scope);
  },
};
