/** What a search has seen of each part of its goal. It reads only the search's tables, and so costs nothing by state. */

import type { Json, ProcessId } from '../../core/model/scenario.ts';
import type { TraceEvent } from '../../core/model/trace/trace-event.ts';
import type { Goal } from '../../core/sim/goal/goal.ts';
import { fieldValue, type GoalNames, goalNames } from '../../core/sim/goal/names.ts';
import { type GoalPart, needOf, partsOf } from '../../core/sim/goal/parts.ts';
import { follow } from '../../core/sim/goal/values.ts';
import { type Said, saidBy } from '../../core/sim/selection/said.ts';
import { situationNamed } from './never.ts';
import type { System } from './system.ts';

/** A state or event of a part's kind. `isPlaced`: it concerns the processes that the part names. */
export type Sighting = readonly [part: number, on: ProcessId, isPlaced: boolean, value: Json];

export class Sightings {
  private readonly system: System;
  /** The fields that the goal can read of each process. */
  private readonly fields: GoalNames['fields'];
  private readonly cards: Goal['cards'];
  private readonly parts: readonly GoalPart[];
  private readonly seen = new Map<string, Sighting>();
  /** How far the tables have been read. */
  private locals = 0;
  private observations = 0;

  constructor(system: System) {
    const { scenario, protocol } = system.processes;
    const goal = situationNamed(protocol, system.claims.monitors[0]?.id)?.goal;
    this.system = system;
    this.fields = goal === undefined ? new Map() : goalNames(scenario, protocol).fields;
    this.cards = goal?.cards ?? new Map();
    this.parts = goal === undefined ? [] : partsOf(needOf(goal.condition));
  }

  all(): readonly Sighting[] {
    const { locals, observations, protocol, scenario, requests } = this.system.processes;
    if (this.parts.length === 0) return [];
    for (const { lane, snapshot, up } of locals.slice(this.locals)) {
      const on = scenario.processes[lane];
      if (on === undefined) continue;
      const read = (this.fields.get(on) ?? [])
        .filter((field) => this.parts.some(({ test }) => test?.path[0] === field))
        .map((field) => [field, fieldValue({ protocol, cards: this.cards }, on, snapshot, up, field)]);
      this.note('state', { on, data: Object.fromEntries(read) });
    }
    for (const observed of observations.slice(this.observations)) {
      // An observation is an event without ids and times, which `saidBy` does not read.
      const said = saidBy(observed as TraceEvent, {
        asked: (operation) => ({ client: requests.client(operation), ...requests.operation(operation) }),
        answered: () => (observed.kind === 'respond' ? observed.answer : undefined),
      });
      this.note(observed.kind, said);
    }
    this.locals = locals.length;
    this.observations = observations.length;
    return [...this.seen.values()];
  }

  private note(kind: string, said: Said): void {
    for (const [index, part] of this.parts.entries()) {
      const value = valueFor(part, kind, said);
      if (value === undefined || said.on === undefined) continue;
      const sighting: Sighting = [index, said.on, part.places.every(([place, id]) => said[place] === id), value];
      this.seen.set(JSON.stringify(sighting), sighting);
    }
  }
}

/** The value of the field that the part tests, or null if it tests none. undefined: the part is about something else. */
export function valueFor({ kind, name, test }: GoalPart, saidKind: string, said: Said): Json | undefined {
  if (kind !== saidKind || (name ?? said.name) !== said.name) return undefined;
  return test === undefined ? null : follow(said.data, test.path);
}
