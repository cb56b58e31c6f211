/** The claims in random storms, and the published numbers. To hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const RUNS = runCount(15);

/** Busy clients on a bad network until 1 s, then calm. The quorums overlap; all else is drawn. */
function storm(seed: number) {
  const pick = (name: string, low: number, high: number) => drawWithin(seed, name, [low, high]);
  const replicas = Array.from({ length: pick('N', 2, 5) }, (_, index) => `S${index + 1}`);
  const W = pick('W', 1, replicas.length);
  const R = pick('R', replicas.length + 1 - W, replicas.length);
  const on = (name: string) => pick(name, 0, 1) === 1;
  const [singleWriter, writeBack, sloppy] = [on('single'), on('back'), pick('sloppy', 0, 3) === 0];
  const all = [...replicas, 'F1', 'F2', 'C1', 'C2', 'C3'];
  const faults = Array.from({ length: 6 }, (_, index) => {
    const from = pick(`from/${index}`, 0, 850);
    const kind = ['crash', 'crash', 'isolate', 'pause'][pick(`kind/${index}`, 0, 3)];
    return `@${from}ms..${from + pick(`for/${index}`, 1, 150)}ms ${kind} ${all[pick(`who/${index}`, 0, all.length - 1)]}`;
  });
  const text = [
    `quorum processes=${replicas},F1,F2 clients=3 seed=${seed} duration=4s`,
    `set R=${R} W=${W} singleWriter=${singleWriter} writeBack=${writeBack} sloppy=${sloppy} readRepair=${on('repair')}`,
    `set antiEntropy=true compareEvery=${pick('compare', 100, 250)}ms requestTimeout=40ms maxTries=${pick('tries', 1, 4)}`,
    '@0s..1s degrade *-* loss=20% duplicate=10% delay=1..30ms',
    '@0s..1s every=90ms C1 write x',
    `@5ms..1s every=130ms C2 write ${singleWriter ? 'y' : 'x'}`,
    '@0s..1s every=90ms C2 read x',
    '@0s..1s every=40ms C3 read x',
    '@0s..1s every=300ms C3 read y',
    ...faults,
  ].join('\n');
  return { text, promised: [sloppy ? null : true, sloppy || !writeBack ? null : true, true] };
}

it('keeps exactly what each setting promises', { timeout: 0 }, () => {
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const { text, promised } = storm(seed);
    const holds = runText(text).verdicts.map((verdict) => verdict.holds);
    expect(holds, text).toEqual(promised);
  }
});

it.each(['no-write-back', 'overwrite-newer', 'forget-values'])('the storms are rough enough to expose %s', (flaw) => {
  const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
  expect(seeds.some((seed) => brokenClaims(runText(`${storm(seed).text}\nbreak ${flaw}`)).length > 0)).toBe(true);
});

const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);

// Bailis et al. 2012, "Probabilistically Bounded Staleness". The write reaches W replicas and no more; random delays
// choose each read's quorum.
it.each([
  [3, 1, 1],
  [3, 1, 2],
  [5, 2, 2],
  [5, 3, 1],
  [5, 3, 3],
])('with N=%d, R=%d and W=%d a read misses the write with probability C(N−W,R)/C(N,R)', (N, R, W) => {
  const cuts = Array.from({ length: N - W }, (_, index) => `@0s cut C1-S${W + index + 1}`);
  const lines = [`quorum processes=${N} duration=26s`, `set R=${R} W=${W} singleWriter=true`, '@0s C1 write x=new'];
  const { trace } = runText([...lines, '@1s..25s every=25ms C2 read x', ...cuts].join('\n'));
  const reads = trace.operations.filter(({ op, status }) => op === 'read' && status === 'ok');
  const missed = reads.filter(({ result }) => result === null).length / reads.length;
  const expected = choose(N - W, R) / choose(N, R);
  const standardError = Math.sqrt((expected * (1 - expected)) / reads.length);
  expect(reads.length).toBeGreaterThan(900);
  expect(Math.abs(missed - expected)).toBeLessThanOrEqual(3 * standardError);
});

it('gives no version twice, although the writer crashes with a write half done', () => {
  const { trace } = runText(`quorum duration=1s
set writeBack=true
@0s..100ms cut C1-S3
@0s drop C1-S2.2
@50ms..60ms crash C1
@100ms..300ms cut C1-S1
@0s C1 write x=a
@110ms C1 write x=b
@400ms cut C2-S3
@400ms C2 read x`);
  expect(trace.operations.at(-1).result).toBe('b');
});
