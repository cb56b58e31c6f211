/** The operations of a trace's prefixes. */
import { expect, it } from 'vitest';
import { GrowingOperations } from '../../../src/core/model/trace/operations.ts';
import { runText } from '../../support/gallery-run.ts';

it('a prefix shares the finished operations of its run, and knows no later answer', () => {
  const { trace } = runText('raft clients=2 duration=2s\n@1s..2s every=200ms C1 write x\n@1s..2s every=90ms C2 read x');
  const [first] = trace.operations;
  const prefixes = trace.calls().map((id) => trace.prefix(id));
  for (const prefix of prefixes) expect(prefix.operations).toEqual(new GrowingOperations().of(prefix));
  expect(prefixes[1].operations[0].status).toBe('unknown');
  expect(prefixes.at(-1).operations[0]).toBe(first);
});
