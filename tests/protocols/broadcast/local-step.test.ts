/** A local step sends nothing, so a vector that counts it names a message that does not exist. */
import { expect, it } from 'vitest';
import { explainRun } from '../../../src/node/api/explain.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, stepsBy } from '../../support/run-queries.ts';

const COUNTS = 'rule ignores-local "false"';
const LOCAL = '@100ms trigger S1 timer=local';
const run = (...lines: string[]) => runText(['broadcast duration=1s', 'set chatter=0', ...lines].join('\n'));
const chat = (...lines: string[]) =>
  run('@10ms trigger S1 timer=broadcast:a', LOCAL, '@200ms trigger S1 timer=broadcast:b', ...lines);
const readBy = (ended, member: string) => stepsBy(ended, 'deliver', member).map(({ detail }) => detail.text);

it.each(['kleppmann', 'birman'])('holds back all later messages if a vector of %s counts it', (vectors) => {
  expect(readBy(chat(`set vectors=${vectors}`), 'S2')).toEqual(['a', 'b']);
  const ended = chat(`set vectors=${vectors}`, COUNTS);
  expect(readBy(ended, 'S2')).toEqual(['a']);
  expect(brokenClaims(ended)).toContain('validity');
  expect(stepsBy(ended, 'hold', 'S2').map(({ detail }) => detail.awaited)).toEqual(['a message that S1 never sent']);
  expect(JSON.stringify(explainRun(ended))).toContain('counts a local step of');
});

it.each(['fifo', 'total'])('changes nothing in %s order', (order) => {
  expect(readBy(chat(`set order=${order}`, COUNTS), 'S2')).toEqual(['a', 'b']);
});

it('is not taken for a broadcast that failed', () => {
  expect(JSON.stringify(explainRun(run(LOCAL)))).not.toContain('Nothing was broadcast');
});
