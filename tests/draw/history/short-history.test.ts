import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { shortHistory } from '../../../src/draw/history/short-history.ts';
import { loadRun } from '../../../src/teach/idea/load-run.ts';
import { ourIdeas } from '../../../src/teach/idea/our-ideas.ts';

const histories = ourIdeas.flatMap(({ runs }) => runs).filter(({ history }) => history !== undefined);

it.each(histories)('the history of $title names every operation in full', async (one) => {
  const run = await loadRun(one);
  const operations = atOnce(runToEnd(run.scenario, run.protocol).trace.readOperations());
  const [{ shapes }] = shortHistory(run, operations).layers;
  expect(shapes.filter(({ text }) => /^(?:read|write) \w+$/.test(text))).toHaveLength(operations.length);
});
