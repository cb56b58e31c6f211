/** The settings of a test: Maelstrom's flags in their own units, and a seed. */
import * as v from 'valibot';
import { secondsText } from '../../core/base/words.ts';
import type { Micros } from '../../core/model/scenario.ts';
import { MAX_SEED } from '../../core/scenario/limits.ts';
import { MAX_CLIENTS, MAX_LATENCY, MAX_NEMESIS_STEPS, MAX_NODES, MAX_OPERATIONS, MAX_TIME_LIMIT } from './limits.ts';
import { TOPOLOGY_NAMES, WORKLOAD_NAMES, type WorkloadSettings } from './workloads/workload.ts';

export const NEMESIS_NAMES = ['partition', 'kill', 'pause'] as const;
export const LATENCY_DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const;

export interface TestSettings extends WorkloadSettings {
  readonly seed: number;
  /** Faults, delays and stale reads are chosen to find mistakes (docs/testing-programs.md). */
  readonly hard?: boolean | undefined;
  /** How long the load lasts, in seconds. */
  readonly timeLimit: number;
  /** The mean delay between servers, in ms. */
  readonly latency: number;
  readonly latencyDist: (typeof LATENCY_DISTRIBUTIONS)[number];
  readonly nemesis: readonly (typeof NEMESIS_NAMES)[number][];
  /** In seconds. */
  readonly nemesisInterval: number;
}

export const DEFAULT_SETTINGS: TestSettings = {
  workload: 'lin-kv',
  nodeCount: 5,
  concurrency: 5,
  rate: 5,
  topology: 'grid',
  consistencyModels: ['strict-serializable'],
  seed: 1,
  timeLimit: 60,
  latency: 0,
  latencyDist: 'constant',
  nemesis: [],
  nemesisInterval: 10,
};

/** Fills in the defaults, with one client for each node. */
export function settingsOf(given: Partial<TestSettings>): TestSettings {
  return { ...DEFAULT_SETTINGS, concurrency: given.nodeCount ?? DEFAULT_SETTINGS.nodeCount, ...given };
}

export const SETTINGS_SCHEMA = v.pipe(
  v.object({
    workload: v.picklist(WORKLOAD_NAMES),
    nodeCount: integer('--node-count', 1, MAX_NODES),
    concurrency: integer('--concurrency', 1, MAX_CLIENTS),
    rate: number('--rate', 0, MAX_OPERATIONS),
    topology: v.picklist(TOPOLOGY_NAMES),
    availability: v.nullish(number('--availability', 0, 1)),
    consistencyModels: v.pipe(v.array(v.string()), v.maxLength(32, '--consistency-models names too many models')),
    keyCount: v.nullish(integer('--key-count', 1, 10_000)),
    maxTxnLength: v.nullish(integer('--max-txn-length', 1, 100)),
    maxWritesPerKey: v.nullish(integer('--max-writes-per-key', 1, 1_000_000_000)),
    seed: integer('--seed', 0, MAX_SEED),
    hard: v.optional(v.boolean()),
    timeLimit: number('--time-limit', 0, MAX_TIME_LIMIT),
    latency: number('--latency', 0, MAX_LATENCY),
    latencyDist: v.picklist(LATENCY_DISTRIBUTIONS),
    nemesis: v.array(v.picklist(NEMESIS_NAMES)),
    nemesisInterval: number('--nemesis-interval', 0.001, 1_000_000),
  }),
  v.check(
    ({ nemesis, nemesisInterval, timeLimit }) =>
      nemesis.length === 0 || timeLimit <= nemesisInterval * MAX_NEMESIS_STEPS,
    `--nemesis-interval must be at least 1/${MAX_NEMESIS_STEPS} of --time-limit`,
  ),
);

/** Why a test with these settings is beyond the limits; undefined if it can run. */
export function settingsProblem(settings: TestSettings): string | undefined {
  return v.safeParse(SETTINGS_SCHEMA, settings).issues?.[0].message;
}

/** How long the load lasts. It is cut short if the rate would give too many operations. */
export function loadLengthOf({ timeLimit, rate }: TestSettings): Micros {
  if (rate * timeLimit <= MAX_OPERATIONS) return Math.round(timeLimit * 1_000_000);
  return 1000 * Math.floor((1000 * MAX_OPERATIONS) / rate);
}

/** A sentence for a load that is cut short. */
export function shortLoadNote(settings: TestSettings): string | undefined {
  if (settings.rate * settings.timeLimit <= MAX_OPERATIONS) return undefined;
  return `The load is cut short to ${secondsText(loadLengthOf(settings))}: at this rate, that gives the limit of ${MAX_OPERATIONS} operations.`;
}

export function nodesOf({ nodeCount }: TestSettings): readonly string[] {
  return Array.from({ length: nodeCount }, (_, index) => `n${index}`);
}

export function clientsOf({ concurrency }: TestSettings): readonly string[] {
  return Array.from({ length: concurrency }, (_, index) => `c${index}`);
}

/** For the name of a node, a service or a client. */
export function isClient(process: string): boolean {
  return process.startsWith('c');
}

function number(flag: string, min: number, max: number): v.GenericSchema<number> {
  const message = `${flag} must be a number from ${min} to ${max}`;
  return v.pipe(v.number(message), v.minValue(min, message), v.maxValue(max, message));
}

function integer(flag: string, min: number, max: number): v.GenericSchema<number> {
  return v.pipe(number(flag, min, max), v.integer(`${flag} must be a whole number`));
}
