import { expect, it } from 'vitest';
import { edited } from '../../support/gallery-run.ts';
import { answerTo, luckOf } from './answer-of.ts';

it.each([
  ['one-transaction', '@0s drop T1-C1.1', 'repeats its answer'],
  ['one-transaction', '@0s duplicate C1-T1.1', 'starts no second transaction'],
  ['one-transaction', '@0s delay S2-T1.1 by=80ms', 'wait for the slowest database'],
  ['one-transaction', '@0s delay T1-S2.2 by=80ms', 'keeps its data locked until it knows the decision'],
  ['one-transaction', '@0s drop S2-T1.2', 'only lets the coordinator forget it'],
  ['one-transaction', '@30ms wipe S2', 'holds no promise'],
  ['coordinator-crashes', '@1.582s skew S1 by=-50ms', 'because transaction 1 still locked its data'],
])('%s with "%s" says why', (path, lines, reason) => {
  expect(answerTo(`two-phase-commit/${path}`, lines)).toContain(reason);
});

it.each([['one-transaction', [['write x=1', 'write x=1\n@500ms wipe T1']], 'lost its disk']])(
  '%s with %j is only lucky',
  (path, changes, risk) => {
    expect(luckOf(edited(`two-phase-commit/${path}`, ...changes))).toContain(risk);
  },
);

it.each([['one-transaction', [['write x=1', 'write x=1\n@20ms wipe T1']]]])(
  '%s with %j keeps its promise',
  (path, changes) => {
    expect(luckOf(edited(`two-phase-commit/${path}`, ...changes))).toBeUndefined();
  },
);

it('says why a crash after the vote does not stop the decision', () => {
  expect(answerTo('two-phase-commit/one-transaction', 'when "send Vote" crash it')).toContain('can decide without it');
});

it('says why a setting has its effect', () => {
  expect(answerTo('two-phase-commit/all-vote-yes', 'set termination=coordinator')).toContain('No database asks');
});
