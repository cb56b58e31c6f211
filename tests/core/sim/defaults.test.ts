import { expect, it } from 'vitest';
import { describe } from '../../../src/core/sim/define/kind.ts';
import { vocabularyOf } from '../../../src/protocols/toolkit.ts';

it('a step without a detail has an empty one', () => {
  const { step } = vocabularyOf({}, { done: (who) => `${who} is done` });
  expect(step('done')).toEqual(step('done', {}));
});

it('a description leaves out the names of the processes', () => {
  const context = { id: 'S1', processes: ['S1', 'S2'], votes: 1 };
  expect(describe({}, { value: 'running', context }).facts.map(({ name }) => name)).toEqual(['votes']);
});

it.each([
  [[], '–'],
  [[1, 2], '1 2'],
  [['a', true], 'a true'],
  [[{ job: 1 }, { job: 2 }], '2 items'],
])('the list %j is described as %s', (seen, value) => {
  expect(describe({}, { value: 'running', context: { id: 'S1', seen } }).facts).toMatchObject([
    { name: 'seen', value },
  ]);
});
