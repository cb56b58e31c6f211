/**
 * Breadth-first search of all states reachable within a budget, so the first violation found is a shortest one. There
 * is no time: any message may arrive next, and any timer may fire.
 */

import type { Scenario } from '../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Budget } from './actions.ts';
import { learnReadings, type Readings, readingsOf } from './claims.ts';
import {
  Expander,
  isBefore,
  type Origin,
  type Part,
  type Reductions,
  type Remarks,
  type ViolatingStep,
} from './expander.ts';
import { type Counterexample, pathTo } from './path.ts';
import type { System } from './system.ts';
import { VisitedSet } from './visited-set.ts';

export interface Limits extends Budget {
  /** Maximum distance from the start, in steps. */
  readonly depth: number;
  /** Maximum number of states. */
  readonly states: number;
}

export interface Progress {
  readonly states: number;
  readonly transitions: number;
  /** All states up to this distance from the start were checked. */
  readonly depth: number;
  /** `complete`: every state within the budget was checked. `limit`: the depth or state limit was reached. */
  readonly status: 'running' | 'complete' | 'limit';
}

/** What another worker is to do: expand these states (see `Expander.take`), or begin a search with these read sets and limits. */
export type Order = Int32Array<ArrayBuffer> | { readonly readings: Readings; readonly limits: Limits };

interface SearchOptions {
  readonly reductions?: Reductions;
  readonly workers?: number;
  /** With it, the actions of a counterexample lead on from that state. */
  readonly origin?: Origin;
}

export class Search {
  private readonly createExpander: () => Expander;
  private readonly limits: Limits;
  private expander: Expander;
  private visited = new VisitedSet();
  /** -1 until the initial states are generated. */
  private depth = -1;
  private isComplete = false;
  private transitions = 0;
  /** The number of workers that share each level. */
  private readonly workers: number;
  /** This worker has finished the level and needs the other workers' results; see `endLevel`. */
  isWaiting = false;
  /** The number of states at each distance from the start. */
  levels: number[] = [];
  /** Violations in the last finished level. */
  private violations: readonly ViolatingStep[] = [];
  private remarksOfOthers: readonly Remarks[] = [];

  /** With several workers, the caller must pass the others' results to `endLevel`. */
  constructor(
    scenario: Scenario,
    protocol: ProtocolDefinition,
    claim: string | undefined,
    limits: Limits,
    { reductions = 'all', workers = 1, origin }: SearchOptions = {},
  ) {
    this.workers = workers;
    this.limits = limits;
    this.createExpander = () => new Expander(scenario, protocol, claim, limits, reductions, origin);
    this.expander = this.createExpander();
  }

  get system(): System {
    return this.expander.system;
  }

  get remarks(): Remarks {
    const all = [this.expander.remarks, ...this.remarksOfOthers];
    return {
      warnings: new Set(all.flatMap(({ warnings }) => [...warnings]).sort()),
      undecided: new Map(all.flatMap(({ undecided }) => [...undecided])),
      reachedQuiescence: all.some(({ reachedQuiescence }) => reachedQuiescence),
      sightings: all.flatMap(({ sightings }) => sightings),
      steps: new Set(all.flatMap(({ steps }) => [...steps])),
    };
  }

  get progress(): Progress {
    const { visited, expander, depth, limits, isComplete } = this;
    const states = visited.states.length;
    const isFull = states + expander.candidates * this.workers >= limits.states || depth >= limits.depth;
    const status = isComplete ? 'complete' : isFull ? 'limit' : 'running';
    return { states, transitions: this.transitions + expander.transitions, depth: Math.max(depth, 0), status };
  }

  /** Expands up to `count` more states. Returns a shortest violation; further calls return the next ones. */
  advance(count: number): Counterexample | undefined {
    let left = count;
    while (left > 0 && !this.isWaiting && this.violations.length === 0 && this.progress.status === 'running') {
      const { next, length } = this.expander;
      if (this.depth < 0) this.expander.begin();
      else this.expander.expand(left);
      left -= Math.max(Math.min(left, length - next), 1);
      if (this.expander.next < this.expander.length) continue;
      this.isWaiting = true;
      if (this.workers === 1) this.endLevel([]);
    }
    return this.takeViolation();
  }

  /**
   * Returns a violation without finishing the level. It is a shortest one, but a finished level might rank another
   * first.
   */
  unfinished(): Counterexample | undefined {
    if (this.violations.length === 0 && !this.system.claims.isOutdated)
      [this.violations, this.expander.violations] = [this.expander.violations, []];
    return this.takeViolation();
  }

  private takeViolation(): Counterexample | undefined {
    const [first, ...others] = this.violations;
    this.violations = others;
    return first && pathTo(this.expander, this.visited, first);
  }

  /** Merges all workers' results and starts the next level. Returns the orders for the other workers. */
  endLevel(others: readonly Part[]): readonly Order[] {
    const { expander, visited } = this;
    const { protocol } = this.system.processes;
    for (const { readings } of others) learnReadings(protocol, readings);
    if (this.system.claims.isOutdated) {
      this.restart();
      return others.map(() => ({ readings: readingsOf(protocol), limits: this.limits }));
    }
    const known = visited.states.length;
    this.remarksOfOthers = others.map(({ remarks }) => remarks);
    // Work that all workers duplicated counts once.
    const parts = visited.isCommon ? [] : others;
    this.transitions += parts.reduce((sum, part) => sum + part.transitions, expander.transitions);
    const violations = [...expander.violations, ...parts.flatMap((part) => part.violations)];
    this.violations = violations.sort((a, b) => (isBefore(a, b) ? -1 : 1));
    const [mine, ...grants] = visited.merge([expander.offers(), ...others.map(({ offers }) => offers)]);
    expander.take(mine ?? new Int32Array(0));
    const found = visited.states.length - known;
    this.depth += 1;
    this.isWaiting = false;
    this.isComplete = found === 0;
    if (found > 0) this.levels.push(found);
    return grants;
  }

  /**
   * A claim has read what the states do not hold. That is acted on only at the end of a level, so that the new states hold
   * the same however the level was shared.
   */
  private restart(): void {
    this.expander = this.createExpander();
    this.visited = new VisitedSet();
    this.depth = -1;
    this.levels = [];
    this.transitions = 0;
    this.remarksOfOthers = [];
    this.isWaiting = false;
  }
}
