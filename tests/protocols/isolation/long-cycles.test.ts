import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runScript } from './script.ts';

const DEPOSIT = '1 read y; 1 write y=21; 1 commit';
const REPORT = '3 read x; 3 read y; 3 commit';
const [CHECK, WITHDRAW] = ['2 read x; 2 read y', '2 write x=0; 2 commit'];
const copy = (client: number, from: string, to: string) =>
  `${client} read ${from}; ${client} write ${to}=${client}; ${client} commit`;

const outcome = (level: string, ...parts: string[]) => outcomeOf(runScript(level, parts.join('; ')));

/** The pivot's beginning, its end, and the transactions that it can overlap. */
it.each([
  ['snapshot', 'the read-only anomaly', CHECK, WITHDRAW, [DEPOSIT, REPORT]],
  ['snapshot', 'the read-only anomaly', CHECK, WITHDRAW, [DEPOSIT, REPORT.replaceAll('3', '1')]],
  ['snapshot', 'write skew', '1 read x', '1 write y=1; 1 commit', [copy(2, 'z', 'x'), copy(3, 'y', 'z')]],
  [
    'repeatable-read',
    'write skew',
    '1 read x',
    '1 write y=1; 1 commit',
    [copy(2, 'z', 'x'), copy(2, 'w', 'z'), copy(3, 'y', 'w')],
  ],
  ['read-committed', 'write skew', '1 read x', '1 write y=1; 1 commit', [copy(2, 'z', 'x'), copy(3, 'y', 'z')]],
])('%s is lucky to avoid %s, which an overlap brings about (%#)', (level, name, begin, end, others) => {
  const serial = outcome(level, begin, end, ...others);
  expect([serial.result, serial.doubt]).toEqual(['open', 'lucky']);
  expect(String(serial.risk.text)).toContain(`allows ${name} if`);
  const overlapping = outcome(level, begin, ...others, end);
  expect(overlapping.result).toBe('allowed');
  expect(overlapping.text).toContain(`gives this result: ${name}.`);
});

it('read committed is lucky if a reader can see the effect of a write that it missed', () => {
  const others = ['2 write x=2; 2 commit', copy(3, 'x', 'y')];
  expect(outcome('read-committed', '1 read x; 1 read y; 1 commit', ...others).doubt).toBe('lucky');
  expect(outcome('read-committed', '1 read x', ...others, '1 read y; 1 commit').result).toBe('allowed');
});

it.each([
  ['nobody reports', 'snapshot', [CHECK, WITHDRAW, DEPOSIT]],
  ['the level forbids it', 'serializable', [CHECK, WITHDRAW, DEPOSIT, REPORT]],
  ['the pivot writes what it has read', 'snapshot', [CHECK, '2 write y=20', WITHDRAW, DEPOSIT, REPORT]],
  ['the client reports before it deposits', 'snapshot', [CHECK, WITHDRAW, REPORT.replaceAll('3', '1'), DEPOSIT]],
])('stays green if %s', (_, level, parts) => {
  expect(outcome(level, ...parts).result).toBe('fine');
});
