/** A cut with `*` is told by its direction, and never as one link. */
import { expect, it } from 'vitest';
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
