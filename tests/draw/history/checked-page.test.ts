import { expect, it } from 'vitest';
import type { Operation } from '../../../src/core/model/trace/trace-event.ts';
import { isHeavy, LONG } from '../../../src/draw/history/checked-page.ts';

const READ = { client: 'C1', op: 'read', key: 'x', invoke: 0, return: 1, status: 'ok' } as const;
const reads = (count: number, length: number): Operation[] =>
  Array(count).fill({ ...READ, result: 'v'.repeat(length) });

it('a history leaves the page where its operations are many or its answers long', () => {
  expect([reads(LONG, 10), reads(LONG + 1, 10), reads(100, 100_000)].map(isHeavy)).toEqual([false, true, true]);
});
