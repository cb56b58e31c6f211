/** Lamport's clock: one counter a process (Lamport 1978, “Conditions for our system of clocks”, rules IR1 and IR2). */

import type { Talker } from '../../common/stamped-talk.ts';
import { rulesOver } from '../../toolkit.ts';

const rule = rulesOver(({ rules }: Talker<number>) => rules, {
  clock: ['number', 'the counter of this process', ({ counter }) => counter],
  before: ['number', 'the counter before the send event'],
  received: ['number', 'the number in the message'],
});

export const onLocal = rule('on-local', {
  says: 'It adds 1 to its counter.',
  source: 'Lamport 1978, rule IR1',
  facts: ['clock'],
  gives: 'number',
  is: 'clock + 1',
});

export const onSend = rule('on-send', {
  says: 'It adds 1 to its counter.',
  source: 'Lamport 1978, rule IR1',
  facts: ['clock'],
  gives: 'number',
  is: 'clock + 1',
});

export const sentStamp = rule('sent-stamp', {
  says: 'The message carries the new number.',
  source: 'Lamport 1978, rule IR2(a)',
  facts: ['clock', 'before'],
  gives: 'number',
  is: 'clock',
});

export const onReceive = rule('on-receive', {
  says: 'It takes the larger of the two numbers, and adds 1.',
  source: 'Lamport 1978, rules IR1 and IR2(b)',
  facts: ['clock', 'received'],
  gives: 'number',
  is: 'max(clock, received) + 1',
});

export const storedClock = rule('stored-clock', {
  says: 'Its counter stays on disk.',
  source: 'Added: the paper has no crashes',
  facts: ['clock'],
  gives: 'number',
  is: 'clock',
});
