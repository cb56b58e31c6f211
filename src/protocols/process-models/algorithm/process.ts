/** A counter that one process keeps for another: what is acknowledged must be there after a crash. */
import type { Effect, OptionsOf, ProcessId, ProcessInput, Reaction, RuleChanges } from '../../toolkit.ts';
import { kind, reducer, rulesOver, startTimer, wholeNumber } from '../../toolkit.ts';
import * as strings from '../strings.ts';
import { type CounterEvent, type Of, send, step } from './messages.ts';
import type { options } from './options.ts';

interface Stored {
  readonly count: number;
  /** Number of the last addition: one that comes again is acknowledged and not counted. */
  readonly done: number;
}

export interface Counter {
  readonly serves: boolean;
  readonly server: ProcessId;
  readonly interval: number;
  readonly rules: RuleChanges;
  readonly memory: Stored;
  readonly disk: Stored;
  /** Of the client: the addition that it asks for, and the highest count that it was told. */
  readonly asked: number;
  readonly told: number;
}

type Stable = Partial<Stored & Pick<Counter, 'asked'>>;

function create(input: ProcessInput<OptionsOf<typeof options>, Stable>): Counter {
  const { id, processes, options, rules, stable = {} } = input;
  const [server = id] = processes;
  const { count = 0, done = 0 } = stable;
  const disk = { count, done };
  return { serves: id === server, server, interval: options.interval, rules, memory: disk, disk, asked: 1, told: 0 };
}

function start(counter: Counter): Reaction<Counter> {
  const { serves, interval, disk } = counter;
  return [counter, serves ? [step('load', disk), ...startFlush(counter)] : [startTimer('interval', interval)]];
}

const rule = rulesOver(({ rules }: Counter) => rules, {
  request: ['number', 'the number of this request'],
  done: ['number', 'the number of the last counted request', ({ memory }) => memory.done],
});

export const isNew = rule('is-new', {
  says: 'It has not counted this request yet.',
  source: 'Lightcone',
  facts: ['request', 'done'],
  is: 'request > done',
});

export const writesFirst = rule('writes-first', {
  says: 'It writes the count and the request’s number to disk before it replies.',
  source: 'Cachin, Guerraoui, Rodrigues 2011, §2.2',
  is: 'true',
});

function handleAdd(counter: Counter, { from, payload: { number } }: Of<'Add'>): Reaction<Counter> {
  const { memory, disk } = counter;
  if (!isNew(counter, { request: number })) return [counter, [send(from, 'Added', { number, count: memory.count })]];
  const count = memory.count + 1;
  const next = { count, done: Math.max(number, memory.done) };
  const written = writesFirst(counter);
  return [
    { ...counter, memory: next, disk: written ? next : disk },
    [step('add', { number, count, written }), send(from, 'Added', { number, count })],
  ];
}

/** A server that replies first writes to disk only now and then. */
function startFlush(counter: Counter): readonly Effect[] {
  return writesFirst(counter) ? [] : [startTimer('flush', 5 * counter.interval)];
}

function flush(counter: Counter): Reaction<Counter> {
  const { memory, disk } = counter;
  const written = disk === memory ? [] : [step('flush', { count: memory.count })];
  return [{ ...counter, disk: memory }, [...written, ...startFlush(counter)]];
}

/** The next addition, or the same once more while nobody has acknowledged it. */
function ask(counter: Counter): Reaction<Counter> {
  const { server, asked, interval } = counter;
  return [counter, [send(server, 'Add', { number: asked }), startTimer('interval', interval)]];
}

function handleAdded(counter: Counter, { payload }: Of<'Added'>): Reaction<Counter> {
  const { asked, told } = counter;
  if (payload.number !== asked) return [counter, []];
  return [{ ...counter, asked: asked + 1, told: Math.max(told, payload.count) }, [step('acknowledged', payload)]];
}

export const counterProcess = reducer<Counter, CounterEvent | { readonly type: 'interval' | 'flush' }>({
  id: 'counter',
  create,
  start,
  on: { Add: handleAdd, Added: handleAdded, interval: ask, flush },
});

export const counterKind = kind({
  machine: counterProcess,
  timers: ['interval', 'flush'],
  durable: ({ disk, asked }): Stable => ({ ...disk, asked }),
  initial: { count: wholeNumber() },
  role: ({ serves }) => (serves ? 'serving' : 'asking'),
  initialOf: ({ memory }) => ({ count: memory.count }),
  badge: ({ serves, memory, told }) => (serves ? strings.countBadge(memory.count) : strings.toldBadge(told)),
  facts: [
    { field: 'asked', label: strings.asksFor, stable: true, when: ({ serves }) => !serves },
    { field: 'told', label: strings.wasTold, when: ({ serves }) => !serves },
    { field: 'inMemory', label: strings.inMemory, of: ({ memory }) => memory.count, when: ({ serves }) => serves },
    { field: 'onDisk', label: strings.onDisk, of: ({ disk }) => disk.count, stable: true, when: (one) => one.serves },
  ],
});
