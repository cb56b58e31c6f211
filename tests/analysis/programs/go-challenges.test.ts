import { beforeAll, describe, expect, it } from 'vitest';
import { runVirtual } from '../../../src/analysis/programs/run-virtual.ts';
import { settingsOf, type TestSettings } from '../../../src/analysis/programs/settings.ts';
import { hashOf } from '../../../src/analysis/programs/tape-file.ts';
import { hostPrograms } from '../../../src/analysis/programs/wasm/host.ts';
import type { GoModule } from '../../../src/analysis/programs/wasm/load-module.ts';
import { BUILD_TIMEOUT_MS, goModule, hasGo } from './go.ts';

const PARTITIONED: Partial<TestSettings> = { workload: 'broadcast', rate: 10, timeLimit: 20, nemesis: ['partition'] };

describe.skipIf(!hasGo)('Gossip Glomers on the virtual clock (needs Go)', () => {
  let module: GoModule;
  beforeAll(async () => {
    module = await goModule('solutions');
  }, BUILD_TIMEOUT_MS);
  const run = (solution: string, flags: Partial<TestSettings>) =>
    runVirtual(settingsOf(flags), hostPrograms(module, [solution]));

  it('3c: holds with retries, and loses messages without them', () => {
    expect(run('broadcast', PARTITIONED).judgement.verdict).toBe('holds');
    expect(run('broadcast-no-retry', PARTITIONED).judgement.verdict).toBe('violated');
  });

  it('3e: batching meets the three thresholds', () => {
    const { judgement } = run('broadcast-batched', {
      workload: 'broadcast',
      nodeCount: 25,
      rate: 100,
      latency: 100,
      timeLimit: 2,
    });
    expect(judgement.verdict).toBe('holds');
    expect(judgement.messagesPerOperation).toBeLessThan(20);
    expect(judgement.stableLatencies?.median).toBeLessThan(1000);
    expect(judgement.stableLatencies?.max).toBeLessThan(2000);
  });

  it('4: a counter on seq-kv must write before it reads', () => {
    const verdicts = (solution: string) =>
      [1, 2, 3].map(
        (seed) => run(solution, { workload: 'g-counter', rate: 100, timeLimit: 1, seed }).judgement.verdict,
      );
    expect(verdicts('counter')).toEqual(['holds', 'holds', 'holds']);
    expect(verdicts('counter-stale')).toContain('violated');
  });

  it('gives the same tape for the same seed, also when nodes are killed and paused', () => {
    const tapeOf = (seed: number) =>
      run('broadcast-batched', { ...PARTITIONED, nemesis: ['kill', 'pause'], nemesisInterval: 1, timeLimit: 5, seed })
        .tape;
    const tape = tapeOf(1);
    expect(tape.mistake).toBeUndefined();
    expect(tape.log.filter(({ text }) => text.endsWith('is ready')).length).toBeGreaterThan(5);
    expect(tapeOf(2).turns).not.toEqual(tape.turns);
    expect(hashOf(tapeOf(1))).toBe(hashOf(tape));
  });
});
