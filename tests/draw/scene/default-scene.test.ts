import { expect, it } from 'vitest';
import { describe } from '../../../src/core/sim/define/kind.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { sceneOfFacts } from '../../../src/draw/scene/default-scene.ts';
import { runText } from '../../support/gallery-run.ts';

it('a name becomes an arrow, and a list of one name a cell', () => {
  const run = runText('raft processes=3 clients=0 duration=1ms');
  const description = describe({}, { value: 'running', context: { leader: 'S2', seen: ['S3'] } });
  const { cards, pointers } = sceneOfFacts(worldAt(run, 0), run.trace, () => description);
  expect(pointers.map(({ from, to }) => `${from} ${to}`)).toEqual(['S1 S2', 'S3 S2']);
  expect(cards.S1.rows).toMatchObject([{ value: 'S2' }, { cells: [{ text: 'S3' }] }]);
});
