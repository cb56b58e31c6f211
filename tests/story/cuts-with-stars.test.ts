/** A cut with `*` is told by its direction, and never as one link. */
import { expect, it } from 'vitest';
import { cutOffer } from '../../src/app/player/offers/target-offers.ts';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { explainRun } from '../../src/node/api/explain.ts';
import { runText } from '../support/gallery-run.ts';

const told = (text: string) => JSON.stringify(explainRun(runText(text)));

it.each([
  ['*->S2', 'All links to S2 are cut', 'The links to S2 work again'],
  ['leader->*', 'All links from S1 are cut', 'The links from S1 work again'],
  ['*-S2', 'S2 is cut off from everybody', 'S2 is connected again'],
  ['*-*', 'All links are cut', 'The network is connected again'],
])('tells how the cut %s begins and ends', (link, begins, ends) => {
  const story = told(`raft duration=2s\n@1s..1.5s cut ${link}`);
  expect(story).toContain(begins);
  expect(story).toContain(ends);
});

it('offers to heal the links that it covers, and no others', () => {
  const run = runText('raft duration=2s\n@1s cut *->S2');
  const point = { ...run, world: worldAt(run, 1_500_000), at: 1_500_001 };
  const heal = cutOffer(point, 'S2', 'S4');
  expect([heal.title, cutOffer(point, 'S3', 'S4').title]).toEqual(['Heal', 'Cut']);
  expect(heal.edit(run.scenario).faults).toMatchObject([{ from: '*', to: 'S2', until: 1_500_001 }]);
});
