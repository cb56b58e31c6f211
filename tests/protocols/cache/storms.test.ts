/** Random faults. To hunt: `LIGHTCONE_RUNS=3000 npx vitest run tests/protocols/cache/storms`. */
import { expect, it } from 'vitest';
import { countWastedSets } from '../../../src/protocols/cache/story/work.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';
import { SEARCH_SEEDS, seeds } from '../../support/storm.ts';
import { storm } from './storm.ts';

it('keeps its claims, and ends without old values if the database sends deletes', { timeout: 0 }, () => {
  for (const text of seeds(100).map(storm)) {
    const run = runText(text);
    expect(brokenClaims(run), text).toEqual([]);
    expect(countWastedSets(run), text).toBe(0);
    if (text.includes('databaseDeletes=true'))
      expect(
        run.verdicts.map(({ holds }) => holds),
        text,
      ).toEqual([true, true]);
  }
});

it.each(['no-lease', 'set-on-write', 'delete-before-commit'])('finds the flaw %s', (flaw) => {
  expect(
    SEARCH_SEEDS.some((seed) => brokenClaims(runText(`${storm(seed)}\nbreak ${flaw}`)).includes('cache-converges')),
  ).toBe(true);
});
