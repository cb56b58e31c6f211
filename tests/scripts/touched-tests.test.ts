import { describe, expect, it } from 'vitest';
import { touchedBy } from '../../scripts/touched-tests.mjs';

describe('the quick test', () => {
  it('runs the laws on a changed protocol and on those that are built on it', () => {
    const { tests, protocols } = touchedBy(['src/protocols/two-phase-commit/index.ts']);
    expect(protocols).toEqual(['two-phase-commit', 'three-phase-commit']);
    expect(tests).toEqual(
      expect.arrayContaining([
        'tests/laws/kernel.test.ts',
        'tests/laws/scenes/share-4.test.ts',
        'tests/protocols/three-phase-commit/storms.test.ts',
      ]),
    );
    expect(tests.filter((test) => test.includes('/kafka/'))).toEqual([]);
  });

  it('runs the tests that mirror other source, and those that import it', () => {
    const { tests, protocols } = touchedBy(['src/analysis/verify/search.ts', 'scripts/touched-tests.mjs']);
    expect(protocols).toEqual(['raft', 'two-phase-commit']);
    expect(tests).toEqual(
      expect.arrayContaining(['tests/analysis/verify/code.test.ts', 'tests/scripts/touched-tests.test.ts']),
    );
  });

  it('checks the hashes of the gallery and the house rules, but no law, after a change to the manual', () => {
    const { tests } = touchedBy(['docs/faults.md']);
    expect(new Set(tests.map((test) => /^tests\/(\w+)/.exec(test)[1]))).toEqual(new Set(['manual', 'runs', 'tidy']));
  });
});
