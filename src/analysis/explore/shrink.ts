/**
 * Shrinks a failing scenario by delta debugging (Zeller and Hildebrandt, 2002): fewer faults, requests and processes, a
 * shorter run, rounder numbers. It applies each strategy in turn until none makes progress. The same claim must still
 * fail, and a code claim must fail in the same way.
 */

import type { Fault, Request, Scenario } from '../../core/model/scenario.ts';
import { withFittingOptions } from '../../core/scenario/fitting-options.ts';
import { printText } from '../../core/scenario/text/print.ts';
import { namesOf } from '../../core/scenario/validate/cast.ts';
import { asWritten, restaged } from '../../core/sim/as-written.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { startingAt, timesOf } from '../../core/sim/staging/lines.ts';
import { isUnresolved, plannedTimeOf } from '../../core/sim/staging/written.ts';
import { isAllowed } from './space.ts';
import { type Found, type Hit, hitIn, isGoal, type Target } from './target.ts';

const MS = 1_000;
/** Times are rounded to these grids, coarsest first, µs. */
const GRIDS = [1_000 * MS, 100 * MS, 10 * MS, MS] as const;
/** How long a shortened run continues after the hit, µs. */
const TAIL = 200 * MS;

/** Progress, reported after each attempt. */
export interface Attempt {
  readonly attempts: number;
  readonly smallest: Found;
}

/** Makes one attempt per `next()`, and returns the smallest scenario found. */
export function shrink(found: Found, protocol: ProtocolDefinition, target: Target): Generator<Attempt, Found> {
  const monitor = target.kind === 'claim' ? protocol.monitors.find(({ id }) => id === target.id) : undefined;
  // An `atEnd` claim in user code also fails if the run is too short or has no work, so those must not shrink.
  const isCheckedAtEnd = monitor?.type === 'liveness' && monitor.untimed !== undefined;
  const strategies = isCheckedAtEnd ? LIVENESS_STRATEGIES : isGoal([target], protocol) ? GOAL_STRATEGIES : STRATEGIES;
  const isSame = ({ message, at }: Hit) =>
    monitor?.failureOf === undefined ||
    (monitor.failureOf(message) === monitor.failureOf(found.hit.message) && (at === 0) === (found.hit.at === 0));
  return shrinkWhile(found, protocol, strategies, (scenario) => {
    const hit = hitIn(scenario, protocol, target);
    return hit !== undefined && isSame(hit) ? hit : undefined;
  });
}

/** Keeps each smaller scenario in which `judge` finds a hit. */
export function* shrinkWhile(
  found: Found,
  protocol: ProtocolDefinition,
  strategies: readonly Strategy[],
  judge: (scenario: Scenario) => Hit | undefined,
): Generator<Attempt, Found> {
  let smallest = found;
  let attempts = 0;
  // A walk (a run of single moves under an endless hold) has already been shortened, and its moves must keep their
  // times.
  const isWalk = found.scenario.faults.some((one) => one.kind === 'hold' && one.at === 0 && one.until === undefined);
  for (let progress = true; progress;) {
    progress = false;
    for (const strategy of strategies.filter((one) => !isWalk || WALK_STRATEGIES.includes(one))) {
      // After a success, the same strategy starts again on the smaller scenario.
      for (let again = true; again;) {
        again = false;
        for (const written of strategy({ ...smallest, scenario: asWritten(smallest.scenario) }, protocol)) {
          const scenario = restaged(written);
          if (compareSize(scenario, smallest.scenario, protocol) >= 0 || !isAllowed(scenario, protocol)) continue;
          const hit = judge(scenario);
          attempts += 1;
          if (hit !== undefined) smallest = { scenario, hit };
          yield { attempts, smallest };
          if (hit === undefined) continue;
          progress = true;
          again = true;
          break;
        }
      }
    }
  }
  return smallest;
}

/** Negative if `a` is smaller. Compares faults first, then processes, requests, seconds, digits and text length. */
export function compareSize(a: Scenario, b: Scenario, protocol: ProtocolDefinition): number {
  const [one, other] = [measure(a, protocol), measure(b, protocol)];
  const first = one.findIndex((value, index) => value !== other[index]);
  return first < 0 ? 0 : (one[first] ?? 0) - (other[first] ?? 0);
}

/** Most significant first. */
export function measure(scenario: Scenario, protocol: ProtocolDefinition): readonly number[] {
  const { faults, processes, clients, workload, duration } = scenario;
  return [
    faults.length,
    processes.length + clients.length,
    workload.length,
    Math.ceil(duration / GRIDS[0]),
    digits(asWritten(scenario)),
    duration,
    printText(scenario, protocol).length,
  ];
}

/** The significant digits of all times in a scenario: 1 s is simpler than 1.237 s. */
function digits({ faults, workload, duration }: Scenario): number {
  const times = [
    duration,
    ...faults.flatMap((fault) => [fault.at, 'until' in fault ? (fault.until ?? 0) : 0]),
    ...workload.flatMap(({ when }) => ('at' in when ? [when.at] : [when.from, when.until, when.every])),
  ];
  return times.reduce((sum, time) => sum + String(time / MS).replace(/0+$/, '').length, 0);
}

/**
 * Yields candidates for a smaller scenario. Input and output have their lines as written, before staging (`asWritten`).
 */
type Strategy = (found: Found, protocol: ProtocolDefinition) => Iterable<Scenario>;

/** Yields the list with a block removed, for ever smaller blocks: everything, halves, and finally single items. */
export function* without<Item>(items: readonly Item[]): Generator<readonly Item[]> {
  for (let size = items.length; size >= 1; size = Math.floor(size / 2)) {
    for (let from = 0; from < items.length; from += size) yield [...items.slice(0, from), ...items.slice(from + size)];
  }
}

const fewerFaults: Strategy = function* ({ scenario }) {
  for (const faults of without(scenario.faults)) yield { ...scenario, faults };
};

const fewerRequests: Strategy = function* ({ scenario }) {
  for (const workload of without(scenario.workload)) yield { ...scenario, workload };
  // A single request may be enough in place of a repeating one.
  for (const [index, request] of scenario.workload.entries()) {
    if ('at' in request.when) continue;
    const { from, until, every } = request.when;
    for (let at = from; at <= Math.min(until, from + 20 * every); at += every) {
      const once: Request = { ...request, when: { at } };
      yield { ...scenario, workload: scenario.workload.with(index, once) };
    }
  }
};

const fewerProcesses: Strategy = function* ({ scenario }, protocol) {
  const { processes, clients } = scenario;
  const [least] = protocol.limits.processes;
  const usual = namesOf(processes.length, protocol);
  if (processes.length > least && processes.every((id, index) => id === usual[index]))
    yield withFittingOptions({ ...scenario, processes: namesOf(processes.length - 1, protocol) }, protocol);
  if (clients.length > 0) yield { ...scenario, clients: clients.slice(0, -1) };
};

const shorter: Strategy = function* ({ scenario, hit }) {
  for (const grid of GRIDS.slice(0, 2)) {
    const duration = Math.max(Math.ceil((hit.at + TAIL) / grid) * grid, grid);
    if (duration < scenario.duration) yield { ...scenario, duration };
  }
};

/** Removes idle time at the start by shifting all times earlier. */
const earlier: Strategy = function* ({ scenario }) {
  const begins = [...scenario.faults, ...scenario.workload].flatMap((line) => plannedTimeOf(line) ?? []);
  const least = Math.min(...begins);
  if (!Number.isFinite(least)) return;
  for (const by of [least, least / 2, least / 4].map((time) => Math.floor(time / GRIDS[1]) * GRIDS[1])) {
    if (by <= 0) continue;
    yield {
      ...scenario,
      duration: scenario.duration - by,
      faults: scenario.faults.map((fault) => shifted(fault, by)),
      workload: scenario.workload.map((request) => shifted(request, by)),
    };
  }
};

function shifted<One extends Fault | Request>(line: One, by: number): One {
  return isUnresolved(line) ? line : startingAt(line, timesOf(line)[0] - by);
}

/** Removes fault ends that come after the hit. */
const withoutEnds: Strategy = function* ({ scenario, hit }) {
  for (const [index, fault] of scenario.faults.entries()) {
    if (!('until' in fault) || fault.until === undefined || fault.until < hit.at) continue;
    const { until: _, ...open } = fault;
    yield { ...scenario, faults: scenario.faults.with(index, open as Fault) };
  }
};

const simplerTimes: Strategy = function* ({ scenario }) {
  for (const grid of GRIDS) {
    for (const [index, fault] of scenario.faults.entries()) {
      const at = nearest(fault.at, grid);
      const until = 'until' in fault && fault.until !== undefined ? nearest(fault.until, grid) : undefined;
      yield { ...scenario, faults: scenario.faults.with(index, { ...fault, at } as Fault) };
      if (until === undefined) continue;
      yield { ...scenario, faults: scenario.faults.with(index, { ...fault, until } as Fault) };
      yield { ...scenario, faults: scenario.faults.with(index, { ...fault, at, until } as Fault) };
    }
    for (const [index, request] of scenario.workload.entries()) {
      if (!('at' in request.when)) continue;
      const when = { at: nearest(request.when.at, grid) };
      yield { ...scenario, workload: scenario.workload.with(index, { ...request, when }) };
    }
  }
};

const simplerSettings: Strategy = function* ({ scenario }) {
  yield { ...scenario, title: '', notes: '' };
  for (const id of Object.keys(scenario.options)) {
    const { [id]: _, ...options } = scenario.options;
    yield { ...scenario, options };
  }
  for (const process of Object.keys(scenario.processOptions)) {
    const { [process]: _, ...processOptions } = scenario.processOptions;
    yield { ...scenario, processOptions };
  }
  for (const process of Object.keys(scenario.initial)) {
    const { [process]: _, ...initial } = scenario.initial;
    yield { ...scenario, initial };
  }
  for (const flaw of scenario.flaws) yield { ...scenario, flaws: scenario.flaws.filter((other) => other !== flaw) };
  for (let seed = 1; seed < Math.min(scenario.seed, 10); seed += 1) yield { ...scenario, seed };
};

const STRATEGIES: readonly Strategy[] = [
  fewerFaults,
  fewerRequests,
  shorter,
  fewerProcesses,
  earlier,
  withoutEnds,
  simplerTimes,
  simplerSettings,
];

/** Halves the duration if the hit is at the very end of the run, because it may be there at any duration. */
const halved: Strategy = function* ({ scenario, hit }) {
  if (hit.at >= scenario.duration)
    yield { ...scenario, duration: Math.ceil(scenario.duration / 2 / GRIDS[0]) * GRIDS[0] };
};

const nothingAfterHit: Strategy = function* ({ scenario, hit }) {
  const isInTime = (line: Fault | Request) => (plannedTimeOf(line) ?? 0) <= hit.at;
  yield { ...scenario, faults: scenario.faults.filter(isInTime), workload: scenario.workload.filter(isInTime) };
};

/** Gives the last client's requests to another one. */
const mergedClients: Strategy = function* ({ scenario }) {
  const clients = scenario.clients.slice(0, -1);
  for (const client of clients) {
    const workload = scenario.workload.map((one) => (clients.includes(one.client) ? one : { ...one, client }));
    yield { ...scenario, clients, workload };
  }
};

/** Removes one client from all partitions, because a client cannot be deleted while a partition names it. */
const clientsOutOfPartitions: Strategy = function* ({ scenario }) {
  for (const client of scenario.clients) {
    const others = (group: readonly string[]) => group.filter((id) => id !== client);
    const faults = scenario.faults.map((one) =>
      one.kind === 'partition' ? { ...one, groups: one.groups.map(others) } : one,
    );
    yield { ...scenario, faults };
  }
};

const withoutInitialState: Strategy = function* ({ scenario }) {
  yield { ...scenario, initial: {} };
};

/** For interactive use: starts with the strategies that make every later attempt faster. */
export const QUICK_STRATEGIES: readonly Strategy[] = [
  shorter,
  halved,
  nothingAfterHit,
  withoutInitialState,
  fewerProcesses,
  ...STRATEGIES,
  clientsOutOfPartitions,
  mergedClients,
];

const WALK_STRATEGIES: readonly Strategy[] = [fewerProcesses, simplerSettings];

/**
 * For a goal. The processes, options, initial state and requests are part of the user's question, so they stay (except
 * for requests after the hit).
 */
const GOAL_STRATEGIES: readonly Strategy[] = [
  nothingAfterHit,
  fewerFaults,
  shorter,
  earlier,
  withoutEnds,
  simplerTimes,
];

/** Keeps `trigger` lines, because they are part of the run's work, like requests. */
const fewerFaultsKeepingTriggers: Strategy = function* (found, protocol) {
  const triggers = ({ faults }: Scenario) => faults.filter(({ kind }) => kind === 'trigger').length;
  for (const scenario of fewerFaults(found, protocol))
    if (triggers(scenario) === triggers(found.scenario)) yield scenario;
};

const LIVENESS_STRATEGIES: readonly Strategy[] = [fewerFaultsKeepingTriggers, withoutEnds];

function nearest(time: number, grid: number): number {
  return Math.round(time / grid) * grid;
}
