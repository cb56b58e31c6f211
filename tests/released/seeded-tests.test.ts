/** 3dd331ab gave these hashes and verdicts for the programs in tests/analysis/programs/js. */
import { expect, it } from 'vitest';
import { hashOf } from '../../src/analysis/programs/tape-file.ts';
import { runFlags } from '../analysis/programs/commands.ts';
import { inProcess } from '../analysis/programs/in-process.ts';
import { released } from './released.ts';

const rows = released('3dd331ab/seeded-tests.txt')
  .trim()
  .split('\n')
  .map((line) => line.split('\t'));

it.each(rows)('a test with --seed keeps its run %s and is “%s”: %s %s', async (hash, verdict, program, flags) => {
  const { tape, judgement } = runFlags(await inProcess(program), flags);
  expect([hashOf(tape), judgement.verdict], judgement.message).toEqual([hash, verdict]);
});
