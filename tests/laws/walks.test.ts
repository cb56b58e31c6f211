/** The search that learns blames no correct protocol, and its walks fail on none. */
import { expect, it } from 'vitest';
import { guidedTry } from '../../src/analysis/explore/learning/tries.ts';
import { safetyClaimsOf } from '../../src/analysis/explore/target.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { IS_LONG } from '../support/run-count.ts';
import { seeds } from '../support/storm.ts';
import { protocols } from '../support/tested-protocols.ts';
import { BROKEN_CLAIM, scenarioOf } from './run.ts';

const MOVES = 1_500;

it.each(protocols)('$id keeps its safety claims in walks from its first run', ({ gallery }) => {
  const { scenario: base, protocol } = scenarioOf(gallery[0].text);
  const walking = { base: { ...base, flaws: [] }, protocol, targets: safetyClaimsOf(protocol) };
  const [seed] = seeds(1);
  const found = guidedTry(walking, seed, IS_LONG ? 30 * MOVES : MOVES);
  expect(found && printText(found, protocol), BROKEN_CLAIM).toBeUndefined();
});
