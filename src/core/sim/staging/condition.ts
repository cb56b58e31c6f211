/** Watches a run for the first event at which a condition is true. */

import type { Json, ProcessId } from '../../model/scenario.ts';
import { payloadOf } from '../../model/trace/payload.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { fixedTests, type Goal, within } from '../goal/goal.ts';
import { type GoalMemory, goalJudge } from '../goal/judge-goal.ts';
import { fieldValue } from '../goal/names.ts';
import { isTransportStep } from '../network/transport/steps.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { matchData } from '../selection/match-messages.ts';
import { saidBy } from '../selection/said.ts';
import type { Snapshot } from '../statechart/machine.ts';

/** The state after the step makes the condition true. */
export const BY_STATE = -1;

/** Takes the events of a step, from `first` on. Returns the event that makes it true, `BY_STATE`, or the next memory. */
export type Condition = (memory: GoalMemory, world: LiveWorld, trace: Trace, first: EventId) => GoalMemory | EventId;

export function conditionOf(goal: Goal, protocol: ProtocolDefinition): Condition {
  const judge = goalJudge(goal, protocol);
  const atEvents = new Set(goal.latches.flatMap(({ event, condition }) => (event ? within(condition) : [])));
  const readsStates = within(goal.condition).some(
    (part) => part.kind === 'term' && part.term.kind === 'field' && !atEvents.has(part),
  );
  const askedIn = eventFilter(goal);
  const hasChanged = changeWatcher(goal, protocol);
  let isJudged = false;
  return (before, world, trace, first) => {
    let memory = before;
    for (let id = first; id < trace.length; id += 1)
      if (askedIn(memory)(trace, id) && !isTransportStep(trace, id))
        memory = judge.observe(memory, world, trace.seen(id)).memory;
    const hasNewState = readsStates && hasChanged(world);
    if (memory === before && !hasNewState && isJudged) return before;
    isJudged = true;
    const judged = judge.endStep(memory, world);
    if (!judged.isReached)
      return Object.keys(judged.memory.latched).length === Object.keys(before.latched).length
        ? before
        : { latched: judged.memory.latched };
    const latched = Object.entries(judged.memory.latched);
    const ofStep = latched.flatMap(([, id]) => (id !== null && id >= first ? id : [])).sort((a, b) => a - b);
    // A step may send to several followers: the condition is true from the first send that is enough.
    const isEnough = (last: EventId) => {
      const soFar = Object.fromEntries(latched.filter(([, id]) => id === null || id <= last));
      return judge.endStep({ latched: soFar, beforeStep: before.latched }, world).isReached;
    };
    return ofStep.find(isEnough) ?? BY_STATE;
  };
}

type Filter = (trace: Trace, id: EventId) => boolean;

/** The judge is slow, so it gets only events that an open latch could take, by their kind, name and fixed tests. */
function eventFilter({ latches }: Goal): (memory: GoalMemory) => Filter {
  const filterFor = ({ latched }: GoalMemory): Filter => {
    const set = Object.keys(latched).map((key) => Number.parseInt(key, 10));
    const open = latches.flatMap(({ event, index, after, variables }) => {
      if (!event || (after && !set.includes(after.index)) || (variables.length === 0 && set.includes(index))) return [];
      const hasData = event.kind === 'send' || event.kind === 'receive' || event.kind === 'step';
      return {
        kind: event.kind,
        word: hasData || event.kind === 'timer' ? event.name : undefined,
        passes: matchData(fixedTests(event)),
        hasData,
      };
    });
    return (trace, id) => {
      const kind = trace.kind(id);
      for (const one of open)
        if (
          one.kind === kind &&
          (!one.word || one.word === trace.word(id)) &&
          one.passes(one.hasData ? payloadOf(trace, id) : (saidBy(trace.seen(id), trace).data ?? null))
        )
          return true;
      return false;
    };
  };
  let last: { readonly memory: GoalMemory; readonly filter: Filter } | undefined;
  return (memory) => {
    if (last?.memory !== memory) last = { memory, filter: filterFor(memory) };
    return last.filter;
  };
}

/** Tells whether a field that the goal reads has changed since the last call. Most steps change none. */
function changeWatcher({ reads, cards }: Goal, protocol: ProtocolDefinition): (world: LiveWorld) => boolean {
  const source = { protocol, cards };
  const watched = [...reads].flatMap(([id, fields]) =>
    [...fields].map((field): Watched => ({ id, field, snapshot: undefined, isUp: true, value: undefined })),
  );
  return (world) => {
    let hasChanged = false;
    for (const one of watched) {
      const snapshot = world.snapshotOf(one.id);
      const isUp = world.statusOf(one.id) !== 'crashed';
      if (snapshot === one.snapshot && isUp === one.isUp) continue;
      const value = fieldValue(source, one.id, snapshot, isUp, one.field);
      hasChanged ||= value !== one.value;
      one.snapshot = snapshot;
      one.isUp = isUp;
      one.value = value;
    }
    return hasChanged;
  };
}

interface Watched {
  readonly id: ProcessId;
  readonly field: string;
  snapshot: Snapshot | undefined;
  isUp: boolean;
  value: Json | undefined;
}
