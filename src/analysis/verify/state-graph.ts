/** Repeats a small search and keeps every transition, so that the page can draw the state graph. */
import { present } from '../../core/base/assert.ts';
import type { ProcessId, Scenario } from '../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Action, Budget } from './actions.ts';
import { Expander } from './expander.ts';
import { FingerprintSet } from './fingerprints.ts';
import type { Counterexample, Way } from './path.ts';
import type { System } from './system.ts';
import type { Local, Message } from './tables.ts';

/** The most states that a drawing can show legibly. */
export const MAX_DRAWN = 300;

/** A transition, described for display. */
export interface NamedStep {
  readonly kind: Exclude<Action['kind'], 'trigger'> | 'duplicate';
  readonly process: ProcessId;
  readonly from?: ProcessId;
  /** The message type or timer name. */
  readonly name?: string;
}

export interface GraphState {
  /** Distance from an initial state. */
  readonly level: number;
  /** The state from which it was first reached; undefined for an initial state. */
  readonly parent: number | undefined;
  readonly step: NamedStep | undefined;
  /** Each process's role, such as `leader`; undefined if it is down. */
  readonly roles: readonly (readonly [ProcessId, string | undefined])[];
}

export interface StateGraph {
  readonly states: readonly GraphState[];
  /** Transitions between states, each pair once. */
  readonly edges: readonly (readonly [from: number, to: number])[];
  /** The states on the path to the violation, which is the last one. Empty if there is no violation. */
  readonly path: readonly number[];
}

interface Visited {
  readonly row: Int32Array;
  readonly way: Way;
  readonly parent: number | undefined;
}

/** Builds the graph and remembers a path to each state. */
export class Grapher {
  readonly graph: StateGraph;
  private readonly visited: Visited[] = [];
  private readonly ids = new FingerprintSet();
  private readonly expander: Expander;

  private constructor(expander: Expander, found: Counterexample | undefined) {
    this.expander = expander;
    const edges = this.explore(found?.actions.length ?? Number.POSITIVE_INFINITY);
    const path = found === undefined ? [] : this.pathOf(found);
    const [last, before] = [path.at(-1), path.at(-2)];
    if (last !== undefined && before !== undefined) edges.push([before, last]);
    this.graph = { states: this.visited.map((one) => this.describeState(one)), edges, path };
  }

  static of(
    scenario: Scenario,
    protocol: ProtocolDefinition,
    claim: string | undefined,
    budget: Budget,
    found: Counterexample | undefined,
  ): Grapher {
    return new Grapher(new Expander(scenario, protocol, claim, budget), found);
  }

  get system(): System {
    return this.expander.system;
  }

  wayTo(state: number): Way {
    return present(this.visited[state], 'state').way;
  }

  /** Visits all states fewer than `depth` steps from the start, and returns the edges. */
  private explore(depth: number): (readonly [number, number])[] {
    const { system, visited } = this;
    const edges = new Map<string, readonly [number, number]>();
    for (let start: readonly number[] | undefined = []; start !== undefined; start = system.nextAlternative())
      if (system.begin(start).violation === undefined) this.visit({ start, actions: [] }, undefined);
    for (let from = 0; from < visited.length; from += 1) {
      const { row, way } = present(visited[from], 'state');
      if (way.actions.length >= depth - 1) break;
      for (const action of this.actionsIn(row)) {
        system.load(row);
        const { changed, violation } = system.act(action);
        if (!changed || violation !== undefined) continue;
        const to = this.visit({ start: way.start, actions: [...way.actions, action] }, from);
        if (to !== from) edges.set(`${from} ${to}`, [from, to]);
      }
    }
    return [...edges.values()];
  }

  /** The enabled actions, with one entry for each sequence of `pick` results. */
  private actionsIn(row: Int32Array): readonly Action[] {
    const { system } = this;
    system.load(row);
    return system.actions().flatMap((action) => {
      const alternatives: Action[] = [];
      let choices: readonly number[] | undefined = [];
      while (choices !== undefined) {
        const taken: Action = choices.length === 0 ? action : { ...action, choices };
        system.load(row);
        system.act(taken);
        alternatives.push(taken);
        choices = system.nextAlternative();
      }
      return alternatives;
    });
  }

  private visit(way: Way, parent: number | undefined): number {
    const { system, expander, ids, visited } = this;
    expander.symmetry.fingerprint();
    const state = ids.add(expander.symmetry.low, expander.symmetry.high);
    if (state === visited.length) visited.push({ row: system.row.slice(0, system.size), way, parent });
    return state;
  }

  /** Adds the counterexample's path. The violating state is always a new node. */
  private pathOf(found: Counterexample): readonly number[] {
    const { system, visited } = this;
    const { start, actions } = found;
    system.begin(start);
    const path: number[] = [];
    if (actions.length > 0) path.push(this.visit({ start, actions: [] }, undefined));
    for (const [index, action] of actions.entries()) {
      system.act(action);
      if (index < actions.length - 1)
        path.push(this.visit({ start, actions: actions.slice(0, index + 1) }, path.at(-1)));
    }
    visited.push({ row: system.row.slice(0, system.size), way: found, parent: path.at(-1) });
    return [...path, visited.length - 1];
  }

  private describeState({ row, way, parent }: Visited): GraphState {
    const { processes } = this.system;
    const { protocol, scenario } = processes;
    const action = way.actions.at(-1);
    const roles = scenario.processes.map((id, lane) => {
      const { up, snapshot } = processes.locals[row[lane] as number] as Local;
      return [id, up ? titleOf(protocol, snapshot) : undefined] as const;
    });
    const before = parent === undefined ? undefined : this.visited[parent]?.row;
    const step = action && before && this.describeStep(action, before);
    return { level: way.actions.length, parent, step, roles };
  }

  private describeStep(action: Action, before: Int32Array): NamedStep {
    const { processes } = this.system;
    if (!('lane' in action)) {
      const { from, to, event } = processes.messages[action.message] as Message;
      const kind = action.kind === 'deliver' && action.keepsCopy ? 'duplicate' : action.kind;
      return { kind, process: processes.idOf(to), from: processes.idOf(from), name: event.type };
    }
    const process = processes.idOf(action.lane);
    if (!('index' in action)) return { kind: action.kind, process };
    const { timers, triggers } = processes.locals[before[action.lane] as number] as Local;
    const name = action.kind === 'timeout' ? timers[action.index]?.name : triggers[action.index];
    return { kind: 'timeout', process, name: present(name, 'timer') };
  }
}

function titleOf(protocol: ProtocolDefinition, snapshot: Local['snapshot']): string {
  const { role, badge } = protocol.describe(snapshot);
  const title = protocol.roles.find(({ id }) => id === role)?.title ?? role;
  return badge === undefined ? title : `${title}, ${badge}`;
}
