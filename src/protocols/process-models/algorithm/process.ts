/** A counter that one process keeps for another: what is acknowledged must be there after a crash. */
import type { OptionsOf, ProcessId, ProcessInput, Reaction } from '../../../core/sim/define.ts';
import { defineOptions, kind, MS, reducer, startTimer, wholeNumber } from '../../../core/sim/define.ts';
import * as strings from '../strings.ts';
import { type CounterEvent, type Of, send, step } from './messages.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'The time between two requests to add one.',
    fallback: 50 * MS,
  },
});

interface Stored {
  readonly count: number;
  /** Number of the last addition: one that comes again is acknowledged and not counted. */
  readonly done: number;
}

export interface Counter {
  readonly serves: boolean;
  readonly server: ProcessId;
  readonly interval: number;
  /** The flaw: it answers first, and writes to disk now and then. */
  readonly repliesFirst: boolean;
  readonly memory: Stored;
  readonly disk: Stored;
  /** Of the client: the addition that it asks for, and the highest count that it was told. */
  readonly asked: number;
  readonly told: number;
}

type Stable = Partial<Stored & Pick<Counter, 'asked'>>;

function create(input: ProcessInput<OptionsOf<typeof options>, Stable>): Counter {
  const { id, processes, options, flaws, stable = {} } = input;
  const [server = id] = processes;
  const { count = 0, done = 0 } = stable;
  const disk = { count, done };
  const serves = id === server;
  const repliesFirst = flaws.includes('reply-before-writing');
  const { interval } = options;
  return { serves, server, interval, repliesFirst, memory: disk, disk, asked: 1, told: 0 };
}

function start(counter: Counter): Reaction<Counter> {
  const { serves, interval, repliesFirst, disk } = counter;
  if (!serves) return [counter, [startTimer('interval', interval)]];
  return [counter, [step('load', disk), ...(repliesFirst ? [startTimer('flush', 5 * interval)] : [])]];
}

/** The addition is on disk before anybody hears that it is done. */
function handleAdd(counter: Counter, { from, payload: { number } }: Of<'Add'>): Reaction<Counter> {
  const { memory, repliesFirst } = counter;
  if (number <= memory.done) return [counter, [send(from, 'Added', { number, count: memory.count })]];
  const next = { count: memory.count + 1, done: number };
  const { count } = next;
  return [
    { ...counter, memory: next, disk: repliesFirst ? counter.disk : next },
    [step('add', { number, count, written: !repliesFirst }), send(from, 'Added', { number, count })],
  ];
}

function flush(counter: Counter): Reaction<Counter> {
  const { memory, disk, interval } = counter;
  const written = disk === memory ? [] : [step('flush', { count: memory.count })];
  return [{ ...counter, disk: memory }, [...written, startTimer('flush', 5 * interval)]];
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
  describe: ({ serves, memory, disk, asked, told }) => ({
    badge: serves ? strings.countBadge(memory.count) : strings.toldBadge(told),
    facts: serves
      ? [
          { name: strings.inMemory, value: String(memory.count) },
          { name: strings.onDisk, value: String(disk.count), stable: true },
        ]
      : [
          { name: strings.asksFor, value: String(asked), stable: true },
          { name: strings.wasTold, value: String(told) },
        ],
  }),
});
