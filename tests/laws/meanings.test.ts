/** A run that says what its faults mean is the same run as with plain lines, and keeps its story when the luck changes. */

import { describe, expect, it } from 'vitest';
import { sameGalleryRun } from '../../src/app/document/catalog/same-gallery-run.ts';
import { applyChange, isApplied, reversed } from '../../src/app/tools/guide/change.ts';
import { galleryTries, isAsWritten } from '../../src/app/tools/guide/tries.ts';
import { editText } from '../../src/core/scenario/text/edit-text.ts';
import { textWithRolesAndConditions } from '../../src/core/sim/define/runs.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { originOf } from '../../src/story/origin.ts';
import { ourFailures } from '../../src/teach/lesson/our-failures.ts';
import { counter } from '../support/counter.ts';
import { targetsOf, variantsOf } from '../support/fault-targets.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { brokenClaims } from '../support/run-queries.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const FIRST_SEED = (1000 * Number(process.env.LIGHTCONE_SEED ?? 1)) % 2 ** 31;

/** The traces fix the fault so long after the last vote is sent, µs. A faster vote arrives before it. */
const AFTER_LAST_VOTE = 10_053;
const VOTE_MAY_ARRIVE = [
  'two-phase-commit/coordinator-crashes',
  'three-phase-commit/coordinator-crashes',
  'three-phase-commit/slow-coordinator',
];

/** The faults hit the same, but the result also rests on a race that they do not decide. */
const RESULT_MAY_DIFFER = ['raft/commit-without-majority', 'lease/write-in-flight', 'consensus/forget-promise'];

describe.each(protocols)('$id', (protocol) => {
  const gallery = protocol.gallery.filter(({ meanings }) => meanings);
  const failures = ourFailures.flatMap(({ topic, ownRun }) =>
    topic === protocol.id && ownRun?.meanings ? ownRun : [],
  );

  it('has the same traces with plain lines, also after each try', () => {
    for (const one of [...gallery, ...failures])
      for (const text of [one.text, ...one.tries.map(({ edit }) => editText(one.text, edit).value)])
        expect(traceHash(runText(textWithRolesAndConditions(one, text)).trace), text).toBe(
          traceHash(runText(text).trace),
        );
  });

  it.each([...gallery, ...failures])('$path hits the same, with the same result, on other seeds and delays', (one) => {
    const name = `${protocol.id}/${one.path}`;
    const run = runText(textWithRolesAndConditions(one));
    for (const scenario of variantsOf(run.scenario, FIRST_SEED, sampled(casesPerProtocol(6)))) {
      const other = runToEnd(scenario, protocol);
      const label = `seed ${scenario.seed}, delay ${scenario.network.delay}`;
      expect(targetsOf(other), label).not.toContain('moot');
      if (VOTE_MAY_ARRIVE.includes(name) && scenario.network.delay[0] < AFTER_LAST_VOTE) continue;
      checked.add('variants');
      expect(targetsOf(other), label).toEqual(targetsOf(run));
      if (!RESULT_MAY_DIFFER.includes(name)) expect(brokenClaims(other), label).toEqual(brokenClaims(run));
    }
  });

  it.each(gallery)('$path is known as that run in both forms, and its faults also after an edit', (one) => {
    for (const run of [runText(one.text), galleryRun(`${protocol.id}/${one.path}`)]) {
      expect(originOf(run)).toMatchObject({ gallery: one, isEdited: false, ownFaults: [], keyAt: one.keyAt });
      expect(sameGalleryRun(run)).toBe(one);
      const edited = runToEnd({ ...run.scenario, seed: run.scenario.seed + 1 }, protocol);
      expect(originOf(edited)).toMatchObject({ isEdited: true, ownFaults: [] });
      expect(sameGalleryRun(edited)).toBeUndefined();
    }
  });

  it.each(gallery)('$path has tries that apply to the finished run, and can be taken back', (one) => {
    const { scenario } = galleryRun(`${protocol.id}/${one.path}`);
    const tries = galleryTries(one, catalog);
    expect(isAsWritten(scenario, tries)).toBe(true);
    for (const pressed of tries) {
      const after = runToEnd(applyChange(scenario, pressed), protocol).scenario;
      expect([isApplied(scenario, pressed), isApplied(after, pressed)], pressed.action).toEqual([false, true]);
      expect(applyChange(after, reversed(pressed)), pressed.action).toEqual(pressed.before);
    }
  });
});

checked.atLeast({ variants: 40 });
