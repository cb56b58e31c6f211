/** Random transactions under random faults. To hunt: `LIGHTCONE_RUNS=1000 npx vitest run tests/protocols/isolation/storms`. */

import { describe, expect, it } from 'vitest';
import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { LEVELS } from '../../../src/protocols/isolation/algorithm/options.ts';
import type { Committed } from '../../../src/protocols/isolation/algorithm/state.ts';
import { database } from '../../../src/protocols/isolation/algorithm/store.ts';
import { anomalyAmong } from '../../../src/protocols/isolation/claims/anomalies.ts';
import { draw, statesIn } from '../../../src/protocols/toolkit.ts';
import { runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, matches, steps } from '../../support/run-queries.ts';

const SEEDS = Array.from({ length: runCount(12) }, (_, seed) => seed + 1);

function storm(seed: number, level: string, ...more: string[]): Simulation {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const lines = ['C1', 'C2', 'C3'].flatMap((client) => {
    const read = () => `read ${'wxyz'[below(4)]}`;
    const write = () => [`write ${'wxyz'[below(4)]}=${100 * draws}`, `add key=${'wxyz'[below(4)]} amount=1`][below(2)];
    const statements = [0, 1].flatMap(() => [
      ...[read(), read(), write(), below(2) === 0 ? read() : write()].filter(
        (_, place) => below(4) >= (place < 3 ? 1 : 3),
      ),
      below(10) === 0 ? 'abort' : 'commit',
    ]);
    return statements.map((statement, index) => `@${25 * index + below(25)}ms ${client} ${statement}`);
  });
  const at = below(200);
  const faults = [
    [`network delay=1..${2 + below(20)}ms`],
    ['network delay=1..10ms', `@${at}ms..${at + 30}ms crash ${['S1', 'C1'][below(2)]}`],
    ['network delay=1..30ms loss=10% duplicate=20%', `set requestTimeout=40ms maxTries=${1 + below(6)}`],
  ][below(3)];
  const head = [`isolation clients=3 seed=${seed} duration=3s`, `set level=${level} deadlockTimeout=30ms`];
  return runText([...head, ...(faults ?? []), ...lines, ...more].join('\n'));
}

/** By the steps alone: does some order of the committed transactions give each read its value? */
function hasSerialOrder(run: Simulation): boolean {
  const accesses = [...steps(run, 'read'), ...steps(run, 'write')].sort((a, b) => a.id - b.id);
  const committed = steps(run, 'decide').filter(({ detail }) => detail.outcome === 'commit');
  const search = (left: typeof committed, data: Record<string, unknown>): boolean =>
    left.length === 0 ||
    left.some((next) => {
      const after = { ...data };
      for (const { name, detail } of accesses.filter((one) => one.detail.txn === next.detail.txn)) {
        if (name === 'write') after[String(detail.key)] = detail.value;
        else if ((after[String(detail.key)] ?? null) !== detail.value) return false;
      }
      return search(
        left.filter((one) => one !== next),
        after,
      );
    });
  return search(committed, {});
}

function committedIn(run: Simulation): Committed[] {
  return statesIn(database, worldAt(run, run.reached))[0]?.committed.slice(0) ?? [];
}

describe('in storms', { timeout: 0 }, () => {
  it.each(LEVELS)('%s keeps its claims, and a cycle is reported whenever there is one', (level) => {
    let cycles = 0;
    for (const seed of SEEDS) {
      const run = storm(seed, level);
      const hasCycle = matches(run, 'cycle').length > 0;
      expect(brokenClaims(run), `seed ${seed}`).toEqual([]);
      expect(hasCycle, `seed ${seed}`).toBe(anomalyAmong(committedIn(run), 'serializable') !== undefined);
      expect(hasCycle || hasSerialOrder(run), `seed ${seed}`).toBe(true);
      cycles += Number(hasCycle);
    }
    expect(cycles > 0).toBe(level === 'read-committed' || level === 'snapshot');
  });

  it.each(['optimistic', 'serializable'])('%s is not serializable without its check at commit', (level) => {
    const isBroken = (seed: number) => brokenClaims(storm(seed, level, 'break no-validation')).includes('serializable');
    expect(SEEDS.some(isBroken)).toBe(true);
  });
});
