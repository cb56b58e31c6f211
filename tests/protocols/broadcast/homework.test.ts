import { expect, it } from 'vitest';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { topicFiles } from '../../../src/protocols/topics.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, sends, stepsBy } from '../../support/run-queries.ts';

const EXAMPLE = topicFiles.get('broadcast')?.example?.scenario ?? '';
const texts = (run: Simulation, step: string, process: string) =>
  stepsBy(run, step, process).map(({ detail }) => detail.text);

it.each([
  ['birman', [1, 0, 0], [1, 1, 0]],
  ['kleppmann', [0, 0, 0], [1, 0, 0]],
])('holds m2 back until m1 arrives, with the vectors of %s', (convention, first, second) => {
  const run = runText(EXAMPLE.replace('birman', convention));
  expect(sends(run, 'Post').filter(({ to }) => to === 'P3')).toMatchObject([
    { payload: { needs: first } },
    { payload: { needs: second } },
  ]);
  expect(texts(run, 'hold', 'P3')).toEqual(['m2']);
  expect(texts(run, 'deliver', 'P3')).toEqual(['m1', 'm2']);
  expect(sends(run, 'Relay')).toEqual([]);
  expect(brokenClaims(run)).toEqual([]);
});

it('holds nothing back if a relay brings m1 first, or in FIFO order', () => {
  expect(stepsBy(runText(EXAMPLE.replace('relay=false', '')), 'hold')).toEqual([]);
  expect(texts(runText(`${EXAMPLE}\nset order=fifo`), 'deliver', 'P3')).toEqual(['m2', 'm1']);
});

it('delivers alike under both conventions', () => {
  const text = 'broadcast processes=4 duration=3s\nnetwork delay=1..500ms\nset relay=false chatter=4';
  const run = runText(text);
  expect(stepsBy(run, 'hold').length).toBeGreaterThan(5);
  expect(stepsBy(runText(`${text} vectors=birman`), 'deliver')).toEqual(stepsBy(run, 'deliver'));
});

it('does not promise agreement after a crash without relays', () => {
  const run = runText(EXAMPLE.replace(/delay P1-P3.*/, 'drop P1-P3.1\n@15ms crash P1'));
  expect(run.verdicts.find(({ claim }) => claim === 'agreement')?.message).toContain('nobody relays');
  expect(brokenClaims(run)).toEqual([]);
});

it('keeps a name as it is typed, and gives one if there is none', () => {
  const run = runText(EXAMPLE.replace('broadcast:m1', '"broadcast:x := 1"').replace(':m2', ''));
  expect(texts(run, 'deliver', 'P3')).toEqual(['x := 1', 'b1']);
  expect(parseText(EXAMPLE.replace('m1', 'm'.repeat(21)), catalog)).toMatchObject({
    error: [{ line: 4, message: expect.stringContaining('1 to 20 characters') }],
  });
});
