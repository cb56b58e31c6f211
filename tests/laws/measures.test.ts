/** Users type the ids of measures and of work, and plot the values. */
import { expect, it } from 'vitest';
import { kebabCase } from '../../src/core/base/words.ts';
import { passingWorld } from '../../src/core/sim/engine/simulation.ts';
import { resultsOf } from '../../src/story/effects/measures.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();

it.each(protocols)('$id measures numbers, under distinct ids in kebab-case', (protocol) => {
  for (const { path } of protocol.gallery) {
    const run = galleryRun(`${protocol.id}/${path}`);
    const measures = resultsOf(run).filter((one) => 'value' in one);
    checked.add('measures', measures.length);
    for (const { id, value } of measures) expect(Number.isFinite(value), `${path} ${id}`).toBe(true);
    for (const named of [measures, protocol.work?.(passingWorld(run, run.reached), run) ?? []]) {
      const ids = named.map(({ id }) => id);
      expect(ids, path).toEqual([...new Set(ids.map(kebabCase))]);
    }
  }
});

checked.atLeast({ measures: 200 });
