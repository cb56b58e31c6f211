/** Shares the runs of a sweep among threads. Both sides are here: each thread runs this file. */
import { setImmediate } from 'node:timers/promises';
import { present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { clamp } from '../../core/base/geometry.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { loadProtocolOf } from '../../protocols/loading.ts';
import { type Dot, measureRuns } from '../../story/plot/measure-run.ts';
import type { Metric } from '../../story/plot/metric.ts';
import { type Sweep, type SweepPlan, seedsOf } from './sweep-plan.ts';
import type { SweepOptions } from './sweep-types.ts';
import { defineThread, shareAmong } from './thread.ts';

interface Job {
  readonly scenarios: readonly Scenario[];
  readonly metrics: readonly Metric[];
}

interface Batch {
  readonly variant: number;
  readonly seeds: readonly number[];
}

/** Small batches let all threads end together. Large ones save messages. */
const BATCHES_PER_THREAD = 32;
const MAX_BATCH = 32;

const startThread = defineThread(
  import.meta.url,
  'sweep',
  async (job: Job) => (batch: Batch) => measureBatch(job, batch),
);

export async function runSweep(plan: SweepPlan, onProgress?: SweepOptions['onProgress']): Promise<Sweep> {
  const { variants, metrics } = plan;
  const job = { scenarios: variants.map(({ scenario }) => scenario), metrics };
  const seeds = seedsOf(plan);
  const total = seeds.length * variants.length;
  const count = Math.max(Math.min(plan.threads, total), 1);
  const batches = batchesOf(job, seeds, clamp(Math.floor(total / count / BATCHES_PER_THREAD), 1, MAX_BATCH));
  const dots = variants.map((): Dot[] => []);
  let done = 0;
  // Without threads, the caller's timers and signal handlers run between two batches.
  const here = { ask: (batch: Batch) => setImmediate().then(() => measureBatch(job, batch)), stop: async () => {} };
  const threads = count > 1 ? Array.from({ length: count }, () => startThread(job)) : [here];
  await shareAmong(threads, batches, (measured, batch) => {
    dots[batch.variant]?.push(...measured);
    done += batch.seeds.length;
    onProgress?.({ done, total });
  });
  return { ...plan, dots: dots.map((row) => row.sort((a, b) => a.seed - b.seed)) };
}

function* batchesOf({ scenarios }: Job, seeds: readonly number[], size: number): Generator<Batch> {
  for (const variant of scenarios.keys())
    for (let first = 0; first < seeds.length; first += size) yield { variant, seeds: seeds.slice(first, first + size) };
}

async function measureBatch({ scenarios, metrics }: Job, { variant, seeds }: Batch): Promise<readonly Dot[]> {
  const scenario = present(scenarios[variant], 'scenario of a batch');
  const protocol = present(await loadProtocolOf(scenario), 'protocol of the scenario');
  return atOnce(measureRuns({ scenario, protocol }, { seeds, metrics }));
}
