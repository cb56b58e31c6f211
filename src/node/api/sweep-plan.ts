/** Checks a sweep before its first run: its options, each value and measure, and its size. */

import { atOnce } from '../../core/base/at-once.ts';
import type { Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import type { PlotSpec } from '../../core/model/scenario.ts';
import { MAX_RULE_LENGTH } from '../../core/rules/read-rule.ts';
import { isRecord } from '../../core/scenario/json/json-values.ts';
import { MAX_LINK_BYTES, MAX_PLOT_SEEDS, MAX_PLOT_VARIANTS } from '../../core/scenario/limits.ts';
import type { Warn } from '../../core/scenario/text/exact-text.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { loadFor } from '../../protocols/load-for.ts';
import { loaded } from '../../protocols/loading.ts';
import { planPlot, plotWarnings, USUAL_SEEDS } from '../../story/plot/plot.ts';
import type { Plot, PlotPlan } from '../../story/plot/plot-data.ts';
import { PROTOCOL, SCENARIO } from '../../story/plot/variants.ts';
import { InputError, OptionError } from './input-error.ts';
import { asOnPage, type Opened } from './open-scenario.ts';
import type { Unchecked } from './options.ts';
import { readSeeds, readShard, readWorkers, type Shard } from './sharing-options.ts';
import { runScenario } from './simulate.ts';

export const SWEEP_OPTIONS = ['vary', 'seeds', 'measure', 'beside', 'shard', 'workers'] as const;
type Options = Unchecked<(typeof SWEEP_OPTIONS)[number]>;

export interface SweepPlan extends PlotPlan, Opened {
  /** Of all shards together. */
  readonly seeds: readonly [first: number, last: number];
  readonly shard: Shard | undefined;
  readonly threads: number;
}

export type Sweep = SweepPlan & Plot;

/** One command can run the largest plot that a scenario can hold. */
const MAX_SHARD_RUNS = MAX_PLOT_SEEDS * MAX_PLOT_VARIANTS;
/** The rows of all shards must fit in memory when they are merged, and their JSON in one string. */
const MAX_RUNS = 1_000_000;
const MAX_SETTINGS_BYTES = 200_000_000;

export async function planSweep(given: Opened, options: Options, warn?: Warn): Promise<SweepPlan> {
  const opened = await asOnPage(given);
  const { plot = {} } = opened.scenario;
  const seeds = readSeeds(options.seeds ?? [1, plot.seeds ?? USUAL_SEEDS]);
  const shard = options.shard === undefined ? undefined : readShard(options.shard);
  const threads = readWorkers(options.workers);
  const vary = options.vary === undefined ? (plot.vary ?? {}) : readVary(options.vary);
  const plan = await loadPlan(runScenario(opened, undefined), {
    ...(options.measure === undefined ? plot : { measure: readMeasure(options.measure, 'measure') }),
    ...(options.beside !== undefined && { beside: readMeasure(options.beside, 'beside') }),
    seeds: seeds[1] - seeds[0] + 1,
    vary,
  });
  const hints = options.vary === undefined ? [] : listHints(vary);
  if (!plan.ok) throw new InputError([plan.error, ...hints].join('; '));
  checkSize(plan.value, shard?.count ?? 1);
  for (const warning of plotWarnings(plan)) warn?.(warning);
  return { ...opened, ...plan.value, seeds, shard, threads };
}

/** Loads the protocols that the values name, and plans the plot. */
export async function loadPlan(run: Simulation, spec = run.scenario.plot): Promise<Result<PlotPlan, string>> {
  await loadFor(...[SCENARIO, PROTOCOL].flatMap((name) => spec?.vary?.[name] ?? []));
  return atOnce(planPlot(run, loaded, spec));
}

/** Shards divide the seeds, so within each of them all values still have the same ones. */
export function seedsOf({ seeds: [first, last], shard }: SweepPlan): readonly number[] {
  const seeds: number[] = [];
  for (let seed = first + (shard?.index ?? 0); seed <= last; seed += shard?.count ?? 1) seeds.push(seed);
  return seeds;
}

function checkSize({ variants, spec: { seeds } }: PlotPlan, shards: number): void {
  const longest = Math.max(...variants.map(({ settings }) => Buffer.byteLength(JSON.stringify(settings))));
  const check = (what: string, seedCount: number, most: number, advice: string) => {
    const runs = seedCount * variants.length;
    const [has, limit] = [runs, most].map((count) => count.toLocaleString('en-US'));
    if (runs > most)
      throw new OptionError('seeds', `seeds: ${what} has ${has} runs, and the limit is ${limit}: ${advice}`);
  };
  check('the sweep', seeds, Math.min(MAX_RUNS, Math.floor(MAX_SETTINGS_BYTES / longest)), 'use fewer seeds or values');
  check(
    shards > 1 ? 'a shard' : 'the sweep',
    Math.ceil(seeds / shards),
    MAX_SHARD_RUNS,
    'use fewer seeds, or more shards',
  );
}

function readMeasure(raw: unknown, name: string): string {
  if (typeof raw === 'string' && raw.trim() !== '' && raw.length <= MAX_RULE_LENGTH) return raw;
  throw new OptionError(name, `${name} takes the name of a measure, or a query of up to ${MAX_RULE_LENGTH} characters`);
}

type Varied = NonNullable<PlotSpec['vary']>;

function readVary(raw: unknown): Varied {
  const vary = new Map<string, Set<string>>();
  for (const pair of isRecord(raw) ? Object.entries(raw).flatMap(pairsOf) : [raw].flat()) {
    const [, name, value] = /^\s*([^=\s]+)\s*=\s*(\S.*)$/s.exec(String(pair)) ?? [];
    if (name === undefined || value === undefined || value.length > MAX_LINK_BYTES)
      throw new OptionError('vary', `vary takes NAME=VALUE, such as loss=10%, not ${quote(String(pair))}`);
    vary.set(name, (vary.get(name) ?? new Set<string>()).add(value));
  }
  return Object.fromEntries([...vary].map(([name, values]) => [name, [...values]]));
}

function pairsOf([name, values]: readonly [string, unknown]): readonly string[] {
  const isPlain = (value: unknown) => ['string', 'number', 'boolean'].includes(typeof value);
  if (Array.isArray(values) && values.length > 0 && values.every(isPlain))
    return values.map((value) => `${name}=${value}`);
  throw new OptionError('vary', `vary takes a list of one or more texts or numbers for ${quote(name)}`);
}

/** `heartbeat=50,75` is meant as two values. A comma cannot separate them, because rules and links have commas. */
function listHints(vary: Varied): readonly string[] {
  return Object.entries(vary)
    .filter(([, values]) => values.length === 1 && /^[\w.%-]+,/.test(values.join()))
    .map(([name, values]) => `${quote(values.join())} is read as one value: repeat ${name}=VALUE for each`);
}
