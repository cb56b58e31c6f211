import { expect, it } from 'vitest';
import { parseLog } from '../../../src/interop/logs/shiviz-log.ts';
import { orThrow } from '../../../src/node/api/input-error.ts';

const TRACE = String.raw`=== a short one ===
State 1: <Initial predicate>
/\ stock = 1

State 2: <Order line 3, col 1 to line 5, col 9 of module Shop>
/\ Host = shop
/\ Clock = "{\"shop\":1,\"store\":0}"
/\ stock = 1

State 3: <Ship line 7, col 1 to line 9, col 9 of module Shop>
/\ Host = "store"
/\ Clock = "{\"shop\":1,\"store\":1}"
/\ stock = 0
`;

it('reads a trace of TLC with escaped clocks, and keeps the other variables', () => {
  const { executions, unread } = orThrow(parseLog(TRACE));
  expect(executions).toMatchObject([{ label: 'a short one', hosts: ['shop', 'store'], length: 2, arrows: 1 }]);
  expect(executions[0]?.fields[1]).toEqual({ state: '/\\ stock = 0' });
  expect(unread).toEqual({ count: 2, first: 2 });
});

it('reads escaped clocks with a typed expression too', () => {
  const expression = String.raw`Host = "?(?<host>\w+)"?\n.*Clock = "(?<clock>.*)"`;
  expect(orThrow(parseLog(TRACE, { expression })).executions[0]?.arrows).toBe(1);
});
