import { expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { balancerIn } from '../../../src/protocols/load-balancer/algorithm/balancer.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';
import { seeds } from '../../support/storm.ts';
import { storm } from './storm.ts';

it('keeps its claims, and uses every server again after the faults', { timeout: 0 }, () => {
  for (const seed of seeds(40)) {
    const text = storm(seed);
    const run = runText(text);
    expect(brokenClaims(run), text).toEqual([]);
    for (const { breaker, lastResult, unanswered } of balancerIn(worldAt(run, run.reached)).backends) {
      expect([breaker.phase, lastResult], text).toEqual(['closed', 'ok']);
      expect([0, 1, 2], text).toContain(unanswered);
    }
  }
});
