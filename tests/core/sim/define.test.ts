import { describe, expect, it } from 'vitest';
import { optionDefinitions } from '../../../src/core/sim/define/options.ts';
import { start, transition } from '../../../src/core/sim/statechart/actor.ts';
import { chart, type Reaction, reducer, step } from '../../../src/protocols/toolkit.ts';

type Counter = { readonly count: number; readonly limit: number };
type Add = { readonly type: 'Add'; readonly by: number };
type Event = Add | { readonly type: 'Read' };

const create = (): Counter => ({ count: 0, limit: 9 });
const load = (state: Counter): Reaction<Counter> => [state, [step('load', state)]];
const add = (state: Counter, { by }: Add): Reaction<Counter> => [{ ...state, count: state.count + by }, []];
const fits = ({ count, limit }: Counter, { by }: Add) => count + by <= limit;
const rules = { id: 'counter', delays: { rest: () => 1 }, guards: { fits }, actions: { load, add } };
const counter = chart<Counter, Event>(create);

describe.each([
  ['a chart', counter({ ...rules, entry: 'load' })],
  ['a reducer', reducer<Counter, Event>({ id: 'counter', create, start: load, on: {} })],
])('%s', (_, machine) => {
  it('starts as it was created where nothing is stored', () => {
    expect(start(machine, {})[0].context).toEqual(create());
  });

  it('has its stored fields back before it does anything', () => {
    expect(start(machine, { stable: { count: 4 } })[1]).toEqual([step('load', { count: 4, limit: 9 })]);
  });

  it('gains no field from what is stored in another shape', () => {
    expect(start(machine, { stable: { disk: 4 } })[0].context).toEqual(create());
  });
});

describe('a transition', () => {
  it('gives the state and its event to guard and action', () => {
    const machine = counter({ ...rules, on: { Add: { guard: 'fits', actions: 'add' } } });
    const [first] = start(machine, {});
    expect([9, 10].map((by) => transition(machine, first, { type: 'Add', by })[0].context.count)).toEqual([9, 0]);
  });
});

describe('an option', () => {
  const words = { title: '', hint: '' };

  it.each([
    ['duration', { fallback: 5000 }],
    ['durations', { fallback: [1000, 2000] }],
    ['boolean', { fallback: false }],
    ['choice', { fallback: 'yes', choices: ['yes', 'no'] }],
    ['integer', { kind: 'integer', fallback: 3, min: 1, max: 9 }],
  ] as const)('is of the kind %s by %j', (kind, spec) => {
    expect(optionDefinitions({ one: { ...words, ...spec } })).toMatchObject([{ kind }]);
  });
});
