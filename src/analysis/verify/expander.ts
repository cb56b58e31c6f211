/**
 * Expands one level of the breadth-first search: computes the distinct successors of its states, and any violations.
 * The `VisitedSet` decides which successors are new, so that several workers can share a level.
 */

import type { Scenario } from '../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Budget } from './actions.ts';
import { type Readings, readingsOf } from './claims.ts';
import { comesFirst, doubled, FingerprintSet } from './fingerprints.ts';
import { ReadSetGrew } from './judge.ts';
import { IntList, Rows } from './rows.ts';
import { type Sighting, Sightings } from './sightings.ts';
import { areIndependent, intersect, isAsleep, SLEEP_ENTRY } from './sleep.ts';
import { Symmetry } from './symmetry.ts';
import { type Step, System } from './system.ts';

/**
 * A violating transition from state `parent`, whose fingerprint is `low` and `high`. `parent` is -1 for an initial
 * state.
 */
export interface ViolatingStep {
  readonly parent: number;
  readonly low: number;
  readonly high: number;
  readonly claim: string;
  readonly message: string;
}

/** Which reductions are on. Tests compare the results with an unreduced search. */
export type Reductions = 'all' | 'no-sleep-sets' | 'none';

/** Puts a new system into the one state from which a search begins, in place of the initial states. */
export type Origin = (system: System) => void;

/** One worker's results for a level. */
export interface Part {
  /** See `Expander.offers`. */
  readonly offers: Int32Array<ArrayBuffer>;
  readonly violations: readonly ViolatingStep[];
  readonly transitions: number;
  readonly remarks: Remarks;
  readonly readings: Readings;
}

/** Findings of a search other than violations. */
export interface Remarks {
  readonly warnings: ReadonlySet<string>;
  /** For each claim that does not apply, the reason. */
  readonly undecided: ReadonlyMap<string, string>;
  /** Whether the `atEnd` claims were checked in any state. */
  readonly reachedQuiescence: boolean;
  readonly sightings: readonly Sighting[];
  /** The names of the steps that claims read and that some process has taken. */
  readonly steps: ReadonlySet<string>;
}

/** Violations kept per level. If the first cannot be turned into a scenario, another may be. */
const MAX_VIOLATIONS = 50;
/** Maximum size of a sleep set. Further actions are simply explored again. */
const MAX_SLEEP_SET = 400;

export class Expander {
  readonly system: System;
  readonly symmetry: Symmetry;
  private readonly sightings: Sightings;
  /** Transitions explored in this level. */
  transitions = 0;
  violations: ViolatingStep[] = [];
  /** The index of the next state of the level to expand. */
  next = 0;
  /** The current level: each state's row, sleep set, global id and fingerprint (through `fingerprintIds`). */
  private states = new Rows();
  private sleepSets = new Rows();
  private ids = new Int32Array(0);
  private fingerprints = new FingerprintSet();
  /** The successors, in the order they were found: fingerprints, rows and sleep sets. */
  private successors = new FingerprintSet();
  private successorRows = new Rows();
  private successorSleepSets = new Rows();
  /** For each successor, the index of its parent in the current level. */
  private parents = new Int32Array(1 << 10);
  /** For each state of the level, its id in `fingerprints`. */
  private fingerprintIds = new Int32Array(0);
  private readonly explored = new Int32Array(MAX_SLEEP_SET * SLEEP_ENTRY);
  private readonly nextSleepSet = new Int32Array(MAX_SLEEP_SET * SLEEP_ENTRY);
  private readonly usesSleepSets: boolean;
  readonly origin: Origin | undefined;

  constructor(
    scenario: Scenario,
    protocol: ProtocolDefinition,
    claim: string | undefined,
    budget: Budget,
    reductions: Reductions = 'all',
    origin?: Origin,
  ) {
    this.origin = origin;
    this.system = new System(scenario, protocol, claim, budget, reductions === 'none');
    this.symmetry = new Symmetry(this.system);
    this.sightings = new Sightings(this.system);
    // Sleep sets identify actions by process name, which symmetry permutes. No two sends commute if a claim sees their
    // order.
    this.usesSleepSets = reductions === 'all' && this.symmetry.isTrivial && !this.system.seesMessages;
  }

  /** Generates all initial states. */
  begin(): void {
    const { system, origin } = this;
    if (origin !== undefined) return this.beginAt(origin);
    for (let start: readonly number[] | undefined = []; start !== undefined; start = system.nextAlternative()) {
      const { violation } = system.begin(start);
      if (violation !== undefined) this.addViolation(-1, violation);
      else this.addSuccessor(-1, 0);
    }
  }

  private beginAt(origin: Origin): void {
    try {
      origin(this.system);
      this.addSuccessor(-1, 0);
    } catch (error) {
      // The search restarts at the end of the level.
      if (!(error instanceof ReadSetGrew)) throw error;
    }
  }

  /** The number of states in this level. */
  get length(): number {
    return this.states.length;
  }

  /** The number of distinct successors found so far. */
  get candidates(): number {
    return this.successors.length;
  }

  /** Expands up to `count` more states of the level. */
  expand(count: number): void {
    const end = Math.min(this.next + count, this.length);
    while (this.next < end) this.expandOne(this.next++);
  }

  /** Expands this worker's share of a level and returns the results. Without `grants`, generates the initial states. */
  partOf(grants: Int32Array | undefined): Part {
    if (grants === undefined) this.begin();
    else {
      this.take(grants);
      this.expand(Number.POSITIVE_INFINITY);
    }
    const { violations, transitions, remarks, system } = this;
    return { offers: this.offers(), violations, transitions, remarks, readings: readingsOf(system.processes.protocol) };
  }

  get remarks(): Remarks {
    const { undecided, reachedQuiescence } = this.system.claims;
    const { warnings, observations } = this.system.processes;
    const steps = new Set(observations.flatMap((one) => (one.kind === 'step' ? [one.name] : [])));
    return { warnings, undecided, reachedQuiescence, sightings: this.sightings.all(), steps };
  }

  /**
   * Serializes the successors for the visited set. Each has its fingerprint (two integers), its parent's id, the length of
   * its sleep set, and the sleep set.
   */
  offers(): Int32Array<ArrayBuffer> {
    const { successors, successorSleepSets, parents } = this;
    const offers = new IntList();
    for (let index = 0; index < successors.length; index += 1) {
      const sleepSet = successorSleepSets.get(index);
      offers.push(successors.low[index] as number);
      offers.push(successors.high[index] as number);
      offers.push(this.idOf(parents[index] as number));
      offers.push(sleepSet.length);
      offers.add(sleepSet);
    }
    return offers.all();
  }

  /**
   * Starts the next level with the successors that the visited set granted to this worker. Each grant has the successor's
   * index in the offers, its global id, the length of its sleep set, and the sleep set.
   */
  take(grants: Int32Array): void {
    const [states, sleepSets] = [new Rows(), new Rows()];
    const [ids, fingerprintIds] = [new IntList(), new IntList()];
    for (let at = 0; at < grants.length; at += 3 + (grants[at + 2] as number)) {
      const index = grants[at] as number;
      const row = this.successorRows.get(index);
      const size = grants[at + 2] as number;
      states.push(row, row.length);
      sleepSets.push(grants.subarray(at + 3, at + 3 + size), size);
      ids.push(grants[at + 1] as number);
      fingerprintIds.push(index);
    }
    this.states = states;
    this.sleepSets = sleepSets;
    this.ids = ids.all();
    this.fingerprintIds = fingerprintIds.all();
    [this.fingerprints, this.successors] = [this.successors, this.fingerprints];
    this.successors.clear();
    this.successorRows = new Rows();
    this.successorSleepSets = new Rows();
    this.next = 0;
    this.transitions = 0;
    this.violations = [];
  }

  private expandOne(index: number): void {
    const { system, explored } = this;
    const row = this.states.get(index);
    const sleepSet = this.sleepSets.get(index);
    explored.set(sleepSet);
    let size = sleepSet.length;
    system.load(row);
    for (const action of system.actions()) {
      const [low, high] = this.usesSleepSets ? system.actionKey(action) : NO_KEY;
      if (this.usesSleepSets && isAsleep(sleepSet, sleepSet.length, low, high)) continue;
      let footprints = 0;
      let isSafe = true;
      let choices: readonly number[] | undefined;
      do {
        system.load(row);
        const { changed, violation } = system.act(action, choices);
        this.transitions += 1;
        const footprint = this.usesSleepSets ? system.footprint(action) : 0;
        footprints |= footprint;
        choices = system.nextAlternative();
        if (violation !== undefined) this.addViolation(index, violation);
        else if (changed) this.addSuccessor(index, this.usesSleepSets ? this.inheritSleepSet(size, footprint) : 0);
        isSafe &&= violation === undefined;
      } while (choices !== undefined);
      if (!this.usesSleepSets || !isSafe || size === explored.length) continue;
      explored[size] = low;
      explored[size + 1] = high;
      explored[size + 2] = footprints;
      size += SLEEP_ENTRY;
    }
  }

  /**
   * Computes a successor's sleep set: the sleeping or explored actions that are independent of this one. Returns its
   * length.
   */
  private inheritSleepSet(size: number, footprint: number): number {
    const { explored, nextSleepSet } = this;
    let length = 0;
    for (let at = 0; at < size; at += SLEEP_ENTRY) {
      if (!areIndependent(footprint, explored[at + 2] as number)) continue;
      for (let part = 0; part < SLEEP_ENTRY; part += 1) nextSleepSet[length + part] = explored[at + part] as number;
      length += SLEEP_ENTRY;
    }
    return length;
  }

  private addSuccessor(parent: number, sleepSize: number): void {
    const { system, symmetry, successors, nextSleepSet } = this;
    symmetry.fingerprint();
    const known = successors.length;
    const index = successors.add(symmetry.low, symmetry.high);
    if (successors.length > known) {
      if (index === this.parents.length) this.parents = doubled(this.parents);
      this.successorRows.push(system.row, system.size);
      this.successorSleepSets.push(nextSleepSet, sleepSize);
      this.parents[index] = parent;
      return;
    }
    if (this.isBefore(parent, this.parents[index] as number)) this.parents[index] = parent;
    // A state reached by several paths keeps the intersection of their sleep sets.
    if (this.successorSleepSets.sizeOf(index) > 0)
      this.successorSleepSets.truncate(index, intersect(this.successorSleepSets.get(index), nextSleepSet, sleepSize));
  }

  /** Compares two states of the level by fingerprint, so that the order does not depend on the workers. */
  private isBefore(one: number, other: number): boolean {
    const { low, high } = this.fingerprints;
    const [first, second] = [this.fingerprintIds[one] as number, this.fingerprintIds[other] as number];
    return (
      one >= 0 && comesFirst(low[first] as number, high[first] as number, low[second] as number, high[second] as number)
    );
  }

  private addViolation(parent: number, { claim, message }: NonNullable<Step['violation']>): void {
    const { fingerprints, violations } = this;
    const at = parent < 0 ? -1 : (this.fingerprintIds[parent] as number);
    const low = at < 0 ? 0 : (fingerprints.low[at] as number);
    const high = at < 0 ? 0 : (fingerprints.high[at] as number);
    const one: ViolatingStep = { parent: this.idOf(parent), low, high, claim, message };
    const after = violations.findIndex((other) => isBefore(one, other));
    if (violations.length < MAX_VIOLATIONS || after >= 0)
      violations.splice(after < 0 ? violations.length : after, 0, one);
    if (violations.length > MAX_VIOLATIONS) violations.pop();
  }

  private idOf(index: number): number {
    return index < 0 ? -1 : (this.ids[index] as number);
  }
}

const NO_KEY: readonly [number, number] = [0, 0];

/** An order on violations that does not depend on the workers. */
export function isBefore(one: ViolatingStep, other: ViolatingStep): boolean {
  if (one.low !== other.low || one.high !== other.high) return comesFirst(one.low, one.high, other.low, other.high);
  return one.claim < other.claim;
}
