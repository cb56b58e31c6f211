/** Which final values are still possible? Those of the serial orders that the first statements have not ruled out. */

import type { ExamAction, HeldRun, Possibility, ProcessId, Scenario } from '../../toolkit.ts';
import { exam, joined, listOf, ordersOf, present, RandomSource } from '../../toolkit.ts';
import { dataOf, openOf, type Store, writeOf } from '../algorithm/state.ts';
import {
  type Command,
  canGoOn,
  dataTable,
  describeDatabase,
  lastRead,
  operationsOf,
  startWith,
  storeIn,
  submit,
  tellStatement,
  transactionOf,
  valuesText,
} from './sessions.ts';

/** It reads one key, writes one, and commits. */
interface Program {
  readonly client: ProcessId;
  readonly source: string;
  readonly target: string;
  readonly factor: number;
  readonly summand: number;
}

type Order = readonly Program[];
type Values = Readonly<Record<string, number>>;

interface OutcomeState {
  readonly store: Store;
  readonly programs: Order;
}

const INITIAL: Values = { x: 1, y: 2 };
/** Each program's source and target. They conflict enough for their order to matter. */
const SHAPES = [
  ['xy', 'yx', 'xx'],
  ['xy', 'yx', 'yy'],
  ['xy', 'xx', 'yy'],
  ['yx', 'xx', 'yy'],
  ['xy', 'yx', 'xy'],
  ['yx', 'xy', 'yx'],
];
const STATEMENTS = ['read', 'write', 'commit'] as const;
const ROWS = 5;

export const outcomes = exam<OutcomeState>({
  form: 'possible',
  id: 'possible-values',
  title: 'Which final values are possible?',
  asks: 'The run begins with these steps. All three transactions commit, without an abort or a retry. Which final values are possible?',
  model: {
    start: (random) =>
      startWith(
        random.oneOf(['two-phase-locking', 'optimistic']),
        `x=${INITIAL.x} y=${INITIAL.y}`,
        3,
        random.within(1, 9999),
      ),
    situation: (start) => joined([describeDatabase(start), ...programsOf(start).map(programText)]),
    note: 'Each transaction reads one key, writes one key, and commits.',
    actions: (run) => programsOf(run.scenario).flatMap((program) => nextStatement(run, program) ?? []),
    read: (run) => ({ store: storeIn(run), programs: programsOf(run.scenario) }),
    show: ({ store }) => [dataTable(store)],
    tell: tellStatement,
  },
  steps: [1, 3],
  shows: 'steps',
  interest(state, taken) {
    const { store } = state;
    if (store.waiting.length > 0 || store.committed.length > 0) return 0;
    const all = serialOutcomes(state);
    const left = all.filter(({ whyNot }) => whyNot === undefined).length;
    return left < all.length ? Math.min(left, 2) * Math.min(taken.length + 1, 3) : 0;
  },
  possibilities: (state) =>
    [...overlapOutcomes(state).slice(0, 1), ...serialOutcomes(state)]
      .sort((a, b) => Number(Boolean(a.whyNot)) - Number(Boolean(b.whyNot)))
      .slice(0, ROWS)
      .sort((a, b) => (a.words < b.words ? -1 : 1)),
});

/** The programs follow from the seed, because a start has no operations. */
function programsOf({ seed }: Scenario): Order {
  const random = new RandomSource(seed);
  const multiplier = random.within(0, 2);
  return random.shuffled(random.oneOf(SHAPES)).map((keys, place) => ({
    client: `C${place + 1}`,
    source: keys.charAt(0),
    target: keys.charAt(1),
    factor: place === multiplier ? 3 : 1,
    summand: place === multiplier ? 0 : 5 * (place + 1),
  }));
}

function programText({ client, source, target, factor, summand }: Program): string {
  return `${transactionOf(client)} sets ${target} to ${source} ${summand === 0 ? `× ${factor}` : `+ ${summand}`}.`;
}

function nextStatement(run: HeldRun, { client, source, target, factor, summand }: Program): ExamAction | undefined {
  const op = STATEMENTS[operationsOf(run, client).length];
  if (op === undefined || !canGoOn(run, client)) return undefined;
  const command: Command =
    op === 'write'
      ? { op, key: target, value: lastRead(run, client) * factor + summand }
      : op === 'read'
        ? { op, key: source }
        : { op };
  return {
    id: `${client} ${op}`,
    by: client,
    play() {
      submit(run, client, command);
      return `${transactionOf(client)} ${op}s${'key' in command ? ` ${command.key}` : ''}.`;
    },
  };
}

function orderText(order: Order): string {
  return order.map(({ client }) => transactionOf(client)).join(' ');
}

/** The program `stale` reads the initial value, wherever it stands. */
function resultOf(order: Order, stale?: Program): string {
  const apply = (values: Values, one: Program) => ({
    ...values,
    [one.target]: present((one === stale ? INITIAL : values)[one.source], 'value') * one.factor + one.summand,
  });
  return valuesText(order.reduce(apply, INITIAL));
}

function ending(words: string, whyNot: string | undefined): Possibility<OutcomeState> {
  const finalText = (store: Store) =>
    dataOf(store)
      .map(({ key, value }) => `${key} = ${value}`)
      .join(', ');
  return {
    words,
    whyNot,
    isReached: ({ store, programs }) => store.committed.length === programs.length && finalText(store) === words,
  };
}

/** Both levels serialize transactions in the order of their commits. Each obstacle rules out only one line. */
function serialOutcomes({ store, programs }: OutcomeState): readonly Possibility<OutcomeState>[] {
  const all = ordersOf(programs);
  const used = new Set<string | undefined>();
  return [...new Set(all.map((order) => resultOf(order)))].flatMap((words) => {
    const orders = all.filter((order) => resultOf(order) === words);
    const free = orders.find((order) => obstacleTo(order, store) === undefined);
    const obstacles = new Set(orders.map((order) => obstacleTo(order, store)));
    if (free === undefined) {
      if ([...obstacles].some((one) => used.has(one))) return [];
      for (const one of obstacles) used.add(one);
      return ending(
        words,
        joined([`It needs the commit order ${orders.map(orderText).join(' or ')}. But`, ...obstacles]),
      );
    }
    return {
      ...ending(words, undefined),
      why: joined([`The commit order ${orderText(free)} gives it.`, whyOvertaken(free, store)]),
      plan(take) {
        for (const { client } of free) for (const op of STATEMENTS) take(`${client} ${op}`);
      },
    };
  });
}

/** Results of a lost update or of write skew. */
function overlapOutcomes({ store, programs }: OutcomeState): readonly Possibility<OutcomeState>[] {
  const orders = ordersOf(programs);
  const serial = new Set(orders.map((order) => resultOf(order)));
  return programs
    .filter(({ client }) => openOf(store, client))
    .flatMap((stale) => orders.map((order) => ({ stale, words: resultOf(order, stale) })))
    .filter(({ words }) => !serial.has(words))
    .map(({ stale, words }) =>
      ending(
        words,
        `It would result if ${transactionOf(stale.client)} committed with a stale ${stale.source}. But the run is serializable, and the six serial orders give only ${listOf([...serial].map((one) => `(${one})`))}.`,
      ),
    );
}

/** Why a transaction can commit before one that has begun. */
function whyOvertaken(order: Order, store: Store): string | undefined {
  const [first, ...rest] = order;
  const passed = rest.find(({ client }) => openOf(store, client));
  if (first === undefined || passed === undefined) return undefined;
  const holder = transactionOf(passed.client);
  const other = transactionOf(first.client);
  return store.level === 'optimistic'
    ? `${holder} has begun, but its write is private until it commits, and ${other} does not change the ${passed.source} that it read.`
    : `${holder} has begun, but its lock on ${passed.source} does not block ${other}, which reads ${first.source} and writes ${first.target}.`;
}

function obstacleTo(order: Order, store: Store): string | undefined {
  return order.flatMap((later, place) =>
    order.slice(0, place).flatMap((earlier) => whyNotBefore(earlier, later, store) ?? []),
  )[0];
}

function whyNotBefore(earlier: Program, { client, source, target }: Program, store: Store): string | undefined {
  const open = openOf(store, client);
  if (open === undefined) return undefined;
  const holder = transactionOf(client);
  const overwrites = earlier.target === source;
  if (store.level === 'optimistic')
    return overwrites
      ? `${holder} has read ${source}, and would fail its validation after another write of ${source} commits.`
      : undefined;
  if (writeOf(open, target) && [earlier.source, earlier.target].includes(target))
    return `${holder} holds the exclusive lock on ${target}, so nobody else can read or write it until ${holder} commits.`;
  return overwrites
    ? `${holder} holds a shared lock on ${source}, so nobody else can write it until ${holder} commits.`
    : undefined;
}
