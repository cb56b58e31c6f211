import { expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

it('shows the cache entry that was asked for last, not the one that was stored last', () => {
  const run = runText(`${textOf('dns/walk')}\n@1.3s C1 read www`);
  const card = JSON.stringify(run.protocol.scene(worldAt(run, run.reached), run).cards.R1);
  expect(card).toContain('10.0.0.1');
  expect(card).not.toContain('mail');
});
