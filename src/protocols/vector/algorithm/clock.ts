/** Vector clocks: one counter for each process (Fidge 1988; Mattern 1989, “Virtual Time and Global States”). */

import type { Talker } from '../../common/stamped-talk.ts';
import { rulesOver } from '../../toolkit.ts';

/** By position of the process in the scenario. */
export type Vector = readonly number[];

/** Of one counter, as an unsigned 32-bit number. */
export const COUNTER_BYTES = 4;

const SOURCE = 'Mattern 1989, vector time';

const rule = rulesOver(({ rules }: Talker<Vector>) => rules, {
  clock: ['list', 'the vector of this process', ({ counter }) => counter],
  unit: [
    'list',
    'the vector with 1 for this process and 0 for all others',
    ({ id, processes }) => processes.map((one) => Number(one === id)),
  ],
  own: [
    'number',
    'the counter of this process in its vector',
    ({ id, processes, counter }) => counter[processes.indexOf(id)] ?? 0,
  ],
  before: ['list', 'the vector before the send event'],
  received: ['list', 'the vector in the message'],
});

export const onLocal = rule('on-local', {
  says: 'It adds 1 to its own counter.',
  source: SOURCE,
  facts: ['clock', 'unit'],
  gives: 'list',
  is: 'clock + unit',
});

export const onSend = rule('on-send', {
  says: 'It adds 1 to its own counter.',
  source: SOURCE,
  facts: ['clock', 'unit'],
  gives: 'list',
  is: 'clock + unit',
});

export const sentStamp = rule('sent-stamp', {
  says: 'The message carries the whole new vector.',
  source: SOURCE,
  facts: ['clock', 'before', 'own', 'unit'],
  gives: 'list',
  is: 'clock',
});

export const onReceive = rule('on-receive', {
  says: 'It takes the larger of each counter, and adds 1 to its own.',
  source: SOURCE,
  facts: ['clock', 'received', 'unit'],
  gives: 'list',
  is: 'max(clock, received) + unit',
});

export const storedClock = rule('stored-clock', {
  says: 'Its vector stays on disk.',
  source: 'Added: the paper has no crashes',
  facts: ['clock', 'own', 'unit'],
  gives: 'list',
  is: 'clock',
});

/** A changed rule can give a list of any length, but a vector has one counter for each process. */
export function fitted<Given extends unknown[]>(decide: (state: Talker<Vector>, ...given: Given) => Vector) {
  return (state: Talker<Vector>, ...given: Given): Vector => {
    const list = decide(state, ...given);
    return state.processes.map((_, place) => list[place] ?? 0);
  };
}

/** V ≤ W in every component, and less in one. */
export function isLess(v: Vector, w: Vector): boolean {
  return v.every((count, position) => count <= (w[position] ?? 0)) && v.some((count, at) => count < (w[at] ?? 0));
}
