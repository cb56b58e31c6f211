/** Resolves a run's roles and conditions as it gets to them. A replay needs no resolver: its scenario has the results. */

import { fail, ok, type Result } from '../../base/result.ts';
import type { Address, ConditionMet, Staging } from '../../model/scenario.ts';
import type { Trace, TraceWriter } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { liveWorld } from '../engine/live-world.ts';
import { writeScript } from '../engine/script.ts';
import type { Resolver, SimulationState } from '../engine/simulation-state.ts';
import { nextAt } from '../engine/step.ts';
import type { GoalMemory } from '../goal/judge-goal.ts';
import { type GoalNames, goalNames } from '../goal/names.ts';
import { readGoal } from '../goal/read-goal.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { saidBy } from '../selection/said.ts';
import { BY_STATE, type Condition, conditionOf } from './condition.ts';
import { endingOf, type Line, messagesIn, startingAt, without } from './lines.ts';
import { readMessages } from './read-messages.ts';
import { type RoleContext, resolveRoles, withRolesResolved } from './roles.ts';
import { eventBefore, hasStaged, isImmediate, isUnresolved, stagingOf, withStaged } from './written.ts';

/** The memory of each condition that is not true yet, by its text or by the fault that it ends. */
export type Memories = ReadonlyMap<string | number, GoalMemory>;

/** Call it between two steps of a state that has a writer. */
export function attachResolver(state: SimulationState, protocol: ProtocolDefinition, memories?: Memories): void {
  if (state.writer && hasStaged(state.scenario))
    state.resolver = new LiveResolver(state, state.writer, protocol, memories);
}

interface Awaited {
  readonly text: string;
  readonly condition: Condition;
  /** For the tests at each send, which must not use up the step's changes of state. */
  readonly atSend: Condition | undefined;
  memory: GoalMemory;
}

/** The condition that ends a fault which has begun. */
interface Ending {
  readonly fault: number;
  readonly condition: Condition;
  memory: GoalMemory;
}

class LiveResolver implements Resolver {
  private readonly state: SimulationState;
  private readonly writer: TraceWriter;
  private readonly protocol: ProtocolDefinition;
  private readonly world: LiveWorld;
  private knownNames: GoalNames | undefined;
  private awaited: readonly Awaited[];
  private endings: readonly Ending[] = [];
  /** The first event of the current step. */
  private first: EventId;

  constructor(state: SimulationState, writer: TraceWriter, protocol: ProtocolDefinition, memories?: Memories) {
    this.state = state;
    this.writer = writer;
    this.protocol = protocol;
    this.world = liveWorld(state, writer);
    this.first = state.events;
    this.watchEndings(memories);
    const waiting = [...state.scenario.faults, ...state.scenario.workload].filter(({ staged }) => !staged?.met);
    this.awaited = [...new Set(waiting.flatMap(({ staged }) => staged?.condition ?? []))].flatMap((text) => {
      const goal = readGoal(text, this.names());
      // A run that is made only for comparison may lack a process that the condition names.
      if (!goal.ok) return [];
      const hasImmediate = waiting.some((line) => line.staged?.condition === text && isImmediate(line));
      return {
        text,
        condition: conditionOf(goal.value, protocol),
        atSend: hasImmediate ? conditionOf(goal.value, protocol) : undefined,
        memory: memories?.get(text) ?? { latched: {} },
      };
    });
  }

  memories(): Memories {
    return new Map([...this.awaited, ...this.endings].map((one) => ['text' in one ? one.text : one.fault, one.memory]));
  }

  afterStep(): void {
    if (this.awaited.length + this.endings.length > 0) this.judge(this.writer.done());
    this.first = this.state.events;
  }

  private judge(trace: Trace): void {
    for (const one of this.endings) {
      const result = one.condition(one.memory, this.world, trace, this.first);
      if (typeof result === 'number') this.end(one);
      else one.memory = result;
    }
    for (const one of this.awaited) {
      const result = one.condition(one.memory, this.world, trace, this.first);
      if (typeof result !== 'number') one.memory = result;
      else {
        this.awaited = this.awaited.filter((other) => other !== one);
        this.noteMet(one.text, result, trace.length, () => true);
      }
    }
  }

  atSend(send: EventId): void {
    for (const { text, memory, atSend } of this.awaited) {
      const result = atSend?.(memory, this.world, this.writer.done(), this.first);
      if (typeof result === 'number') this.noteMet(text, result, send, isImmediate);
    }
  }

  begin(due: Line): void {
    if (isUnresolved(due)) this.update((line) => (line === due ? this.resolved(line, this.state.events) : line));
  }

  noteFirstHit(fault: Line, message: Address): void {
    this.update((line) =>
      line === fault
        ? withStaging(line, { plain: { ...(stagingOf(line)?.plain ?? line), message }, isHit: true })
        : line,
    );
  }

  private watchEndings(memories?: Memories): void {
    for (const [fault, line] of this.state.scenario.faults.entries()) {
      const text = endingOf(line.staged?.line);
      if (!text || isUnresolved(line) || 'until' in line || this.endings.some((one) => one.fault === fault)) continue;
      const goal = readGoal(text, this.names());
      const memory = memories?.get(fault) ?? { latched: {} };
      if (goal.ok)
        this.endings = [...this.endings, { fault, condition: conditionOf(goal.value, this.protocol), memory }];
    }
  }

  private end(ending: Ending): void {
    const { scenario, now } = this.state;
    const fault: Line | undefined = scenario.faults[ending.fault];
    this.endings = this.endings.filter((one) => one !== ending);
    this.update((line) =>
      line === fault ? withStaging(line, { plain: { ...without(line, 'staged'), until: now + 1 } }) : line,
    );
  }

  private noteMet(text: string, reason: EventId, since: EventId, isWanted: (line: Line) => boolean): void {
    const { state } = this;
    const trace = this.writer.done();
    const event = reason === BY_STATE ? trace.length - 1 : reason;
    let own = event;
    // A fault's record or a loss belongs to no process.
    while (own >= this.first && trace.lane(own) < 0) own -= 1;
    const met: ConditionMet = {
      at: state.now,
      event,
      it: own < this.first ? undefined : state.lanes[trace.lane(own)],
      ...(reason !== BY_STATE && { said: { kind: trace.kind(event), ...saidBy(trace.seen(event), trace) } }),
      isWithinInstant: nextAt(state) === state.now || trace.next('send', event + 1) < trace.length,
    };
    this.update((line) => {
      if (line.staged?.condition !== text || line.staged.met || !isWanted(line)) return line;
      const due = withStaging(line, { met });
      const now = this.resolved(due, since);
      if (isImmediate(line)) return now;
      // Nothing waits for a fault that will be moot.
      return isUnresolved(now) ? withStaging(line, { met: { ...met, isWithinInstant: false } }) : due;
    });
  }

  private resolved<One extends Line>(line: One, since: EventId): One {
    const { records, scenario } = this.state;
    const holders = records
      .slice(0, scenario.processes.length)
      .map(({ id, snapshot, status }) => ({ ...this.protocol.describe(snapshot), id, isDown: status === 'crashed' }));
    const found = this.resolution(line, { holders, clients: scenario.clients, it: line.staged?.met?.it }, since);
    return withStaging(line, found.ok ? found.value : { missing: found.error });
  }

  private resolution<One extends Line>(
    one: One,
    context: RoleContext,
    since: EventId,
  ): Result<Partial<Staging<One>>, string> {
    const { line = one, plain = one } = stagingOf(one) ?? {};
    const { now, scenario } = this.state;
    const text = messagesIn(line);
    if (text === undefined) {
      const ids = withRolesResolved(startingAt(without(line, 'ends'), now), context);
      if (!ids.ok) return ids;
      const { value } = ids;
      if ('via' in value && 'via' in line && !this.protocol.entryPoints?.(value.op, scenario).includes(value.via ?? ''))
        return fail(line.via ?? '');
      const afterEvent = eventBefore(one);
      return ok({ plain: { ...value, ...(afterEvent !== undefined && { afterEvent }) } });
    }
    const read = readMessages(text, this.names());
    if (!read.ok) return fail(text);
    const ids = resolveRoles(
      read.value.places.flatMap(({ among }) => among),
      context,
    );
    if (!ids.ok) return ids;
    const places = read.value.places.map(({ place, among }) => ({ place, among: ids.value.splice(0, among.length) }));
    return ok({ plain: startingAt(plain, now), messages: { ...read.value, places, since } });
  }

  private update(change: <One extends Line>(line: One) => One): void {
    const { state } = this;
    state.scenario = withStaged(state.scenario, change);
    state.script = writeScript(state.scenario);
    this.watchEndings();
  }

  private names(): GoalNames {
    this.knownNames ??= goalNames(this.state.scenario, this.protocol);
    return this.knownNames;
  }
}

function withStaging<One extends Line>(line: One, changes: Partial<Staging<One>>): One {
  return { ...(changes.plain ?? line), staged: { ...line.staged, ...changes } };
}
