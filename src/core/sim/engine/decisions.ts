/** Decisions are not in the trace: they come from replaying a step while its rules are recorded. */

import { isSame } from '../../base/is-same.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { rulesOf } from '../../rules/listing.ts';
import { originalResult, type RuleUse, usesIn } from '../../rules/rule.ts';
import type { Decision } from '../protocol/telling.ts';
import { replayBefore, type Simulation } from './simulation.ts';
import type { SimulationState } from './simulation-state.ts';
import { step } from './step.ts';

export type { Decision };

/** The step that was replayed last. Its events are those from `first` to the end of `state`. */
interface Replay {
  readonly state: SimulationState;
  readonly first: EventId;
  readonly decisions: readonly Decision[];
}

const replays = new WeakMap<Scenario, Replay>();

/** The decisions of the step that recorded this event, in order. Asking in the order of events is cheapest. */
export function decisionsAt(run: Simulation, event: EventId): readonly Decision[] {
  const { scenario, protocol, trace } = run;
  if (protocol.listing === undefined || event < 0 || event >= trace.length || trace.kind(event) === 'moot') return [];
  const last = replays.get(scenario);
  if (last !== undefined && last.first <= event && event < last.state.events) return last.decisions;
  const state = replayBefore(run, event, last?.state);
  let first = 0;
  let uses: readonly RuleUse[] = [];
  while (state.events <= event) {
    first = state.events;
    uses = usesIn(() => step(state));
  }
  const decisions = decisionsOf(run, uses, first, state.events);
  replays.set(scenario, { state, first, decisions });
  return decisions;
}

function decisionsOf(
  { protocol, trace }: Simulation,
  uses: readonly RuleUse[],
  first: EventId,
  end: EventId,
): readonly Decision[] {
  let event = first;
  while (event < end - 1 && trace.kind(event) === 'fault') event += 1;
  const process = trace.lanes[trace.lane(event)];
  if (process === undefined || uses.length === 0) return [];
  const listed = rulesOf(protocol);
  return uses.flatMap((use, place) => {
    // The listing has the translated rule, and lacks those of a protocol that runs inside this one.
    const rule = listed.find(({ id, source }) => id === use.rule.id && source === use.rule.source);
    // A guard and its action may ask the same question.
    const isRepeated = uses.slice(0, place).some((one) => one.rule === use.rule && isSame(one.facts, use.facts));
    return rule === undefined || isRepeated
      ? []
      : [{ ...use, rule, process, event, departs: originalResult(use) !== undefined }];
  });
}
