/** Joins the results of a sweep's shards. Each shard must be there once, or the statistics would be of other runs. */
import { isDeepStrictEqual } from 'node:util';
import { abridged } from '../../../core/base/words.ts';
import { isRecord } from '../../../core/scenario/json/json-values.ts';
import type { Dot } from '../../../story/plot/measure-run.ts';
import { InputError, messageOf, orThrow } from '../../api/input-error.ts';
import { openText } from '../../api/open-scenario.ts';
import { readShard, type Shard } from '../../api/sharing-options.ts';
import { planSweep, type Sweep, type SweepPlan, seedsOf } from '../../api/sweep-plan.ts';
import { nameOf, readResults } from '../read-file.ts';
import { warn } from '../stderr.ts';

/** The shards of the largest sweep fit. */
const MAX_BYTES = 500 * 1024 * 1024;

interface Part {
  readonly file: string;
  readonly shard: Shard;
  readonly request: Readonly<Record<string, unknown>>;
  readonly dots: readonly (readonly Dot[])[];
}

export async function mergeShards(files: readonly string[]): Promise<Sweep> {
  const parts: Part[] = [];
  for (const file of files)
    for (const text of orThrow(await readResults(file, MAX_BYTES))) parts.push(readPart(text, nameOf(file)));
  const [first] = parts;
  if (first === undefined) throw new InputError('--merge takes the files that shards have written with --json');
  checkComplete(parts, first);
  const { request, shard } = first;
  const plan = await planSweep(await openText(String(request.scenario)), { ...request, shard: [1, shard.count] }, warn);
  const damaged = parts.find((part) => !hasItsRuns(part, plan));
  if (damaged) throw new InputError(`${damaged.file} does not have the runs of its shard`);
  const dots = plan.variants.map((_, index) =>
    parts.flatMap((part) => part.dots[index] ?? []).sort((a, b) => a.seed - b.seed),
  );
  return { ...plan, shard: undefined, dots };
}

function checkComplete(parts: readonly Part[], first: Part): void {
  const { count } = first.shard;
  const missing = new Set(Array.from({ length: count }, (_, index) => index + 1));
  for (const { file, shard, request } of parts) {
    if (shard.count !== count || !isDeepStrictEqual(request, first.request))
      throw new InputError(`${file} has a shard of another sweep than the first in ${first.file}`);
    if (!missing.delete(shard.index + 1))
      throw new InputError(`${file}: shard ${shard.index + 1}/${count} is given twice`);
  }
  if (missing.size > 0)
    throw new InputError(`of ${count} shards, these are missing: ${abridged([...missing].join(', '), 200)}`);
}

function hasItsRuns({ shard, dots }: Part, plan: SweepPlan): boolean {
  const seeds = seedsOf({ ...plan, shard });
  const fits = ({ seed, values }: Dot, index: number) => seed === seeds[index] && values.length === plan.metrics.length;
  return dots.length === plan.variants.length && dots.every((row) => row.length === seeds.length && row.every(fits));
}

function readPart(text: string, file: string): Part {
  try {
    const { part, request, dots } = JSON.parse(text)?.shard ?? {};
    if (isRecord(request) && Array.isArray(dots) && dots.every((row) => Array.isArray(row) && row.every(isDot)))
      return { file, shard: readShard(part), request, dots };
  } catch (error) {
    throw new InputError(`${file} cannot be read: ${messageOf(error)}`);
  }
  throw new InputError(`${file} was not written by sweep with --shard and --json`);
}

function isDot(dot: unknown): boolean {
  const isValue = (value: unknown) =>
    value === null || typeof value === 'boolean' || Number.isFinite(isRecord(value) ? value.atLeast : value);
  return isRecord(dot) && typeof dot.isMoot === 'boolean' && Array.isArray(dot.values) && dot.values.every(isValue);
}
