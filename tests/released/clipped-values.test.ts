/** 32509217 ran these, and gave these hashes. */
import { expect, it } from 'vitest';
import { simulate } from '../../src/node/api/index.ts';

it.each([
  ['saga processes=9', '0e9e361c21a4bf0b'],
  ['quorum\nset R=5', '5e61eb9a4699ecd5'],
  ['rpc processes=3', 'f2b18e7c428fe2a8'],
  ['raft processes=2 duration=1s\nset spares=1', '7a67c08cbbac3197'],
  ['two-phase-commit\nset T1 vote=no', '189c74f79bffe4b6'],
  ['kafka\nset min.insync.replicas=4', '88683b296f9f7bf3'],
])('a value that the run clips or ignores gets a warning: %j', async (text, hash) => {
  const warnings = [];
  expect(await simulate(text, { onWarning: (warning) => warnings.push(warning) })).toMatchObject({ hash });
  expect(warnings).toHaveLength(1);
});
