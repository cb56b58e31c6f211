import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const { run, textOf } = galleryOf('connection-pool');

// Socket 1 is taken at 100 ms, for three round trips of 30 ms and 2 s of TIME-WAIT.
it('refuses every request from the ninth until the first TIME-WAIT ends', () => {
  const refused = steps(run('time-wait'), 'no-socket', 0, 2_950_000).map(({ detail }) => detail.request);
  expect(refused).toEqual(Array.from({ length: 13 }, (_, index) => 9 + index));
  expect(steps(run('time-wait'), 'free')[0]?.at).toBe(2_190_000);
});

it('frees a socket without TIME-WAIT if its handshake fails', () => {
  const down = runText(`${textOf('time-wait')}\n@0s crash S2`);
  expect([...steps(down, 'time-wait'), ...steps(down, 'no-socket')]).toEqual([]);
});

it.each([1, 2, 3])('gives each request its own response on a bad network, with seed %i', (seed) => {
  const bad = runText(`connection-pool seed=${seed} duration=10s
network delay=5..160ms loss=5% duplicate=30%
set pool=3 msl=1ms interval=30ms
@3s..3010ms crash S1`);
  expect(steps(bad, 'reuse').length).toBeGreaterThan(50);
  expect(brokenClaims(bad)).toEqual([]);
});

it('does not speak of finishing an endless series of requests', () => {
  expect(outcomeOf(runText(`${textOf('pool')}\n@500ms crash S2`))?.text).toContain('4 s more does not end the wait');
});
