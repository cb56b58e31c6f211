/** Every algorithm that one can start from runs, keeps its claims, and loses one where its rule is left out. */
import { expect, it } from 'vitest';
import { TEMPLATES } from '../../../../../src/app/document/catalog/templates/templates.ts';
import { broken, open, run } from '../../../../sandbox/run-code.ts';

const templates = Object.entries(TEMPLATES);

it.each(templates)('the template %s keeps its claims', async (_, { text }) => {
  const { verdicts } = await run(text);
  expect(verdicts.length).toBeGreaterThan(1);
  expect(verdicts.filter(({ holds }) => holds !== true)).toEqual([]);
});

/** The rules of Raft's elections break with seeds of their own: `tests/sandbox/templates.test.ts`. */
const atOnce = templates.filter(([id]) => id !== 'raft-elections');

it.each(atOnce)('the template %s breaks a claim where its rule is left out', async (_, { text }) => {
  const [flaw] = (await open(text)).protocol.flaws;
  expect(broken(await run(text.replace('\n---', `\nbreak ${flaw?.id}\n---`)))).not.toEqual([]);
});
