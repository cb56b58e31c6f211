/** The services in the order of their steps: what each has committed, what it has undone, and what is in its outbox. */
import type { Card, Cell, ClientOperation, ProcessState, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { abridged, cardsOf, clientCard, count, stateIn, stateOf, statesIn } from '../../toolkit.ts';
import { type Commit, messages, type OrderStatus, stepsIn } from '../algorithm/messages.ts';
import { ORDERS, PAYMENTS, PRICE, SERVICES } from '../algorithm/options.ts';
import { keepsOutbox, service } from '../algorithm/service.ts';
import { outcomeOf, type Service } from '../algorithm/transactions.ts';

/** A card shows the commits for its latest order. They are looked for among so many. */
const RECENT = 8;
const FAILURES: readonly OrderStatus[] = ['declined', 'refused'];
const COMPENSATIONS: readonly OrderStatus[] = ['refunded', 'cancelled'];

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  return {
    layout: { rows: [scenario.clients, SERVICES].filter((row) => row.length > 0) },
    cards: cardsOf(world, (process) => {
      const state = stateOf(service, process.snapshot);
      if (state === undefined) return clientCard(process, trace, clientRows);
      const recent = stepsIn('decide', trace, { process: process.id, latest: RECENT }).map(({ detail }) => detail);
      const latest = recent.at(-1);
      const commits = recent
        .filter(({ order }) => order === latest?.order)
        .slice(latest?.outcome === 'confirmed' ? -1 : -2);
      const cells = commits.map((commit) => commitCell(commit, state));
      const log = { label: latest ? `order #${latest.order}` : 'order', cells, stable: true };
      const rows = [dataRow(state, latest), log, outboxRow(process, state)];
      return {
        role: `step ${SERVICES.indexOf(process.id) + 1}`,
        tone: 'following',
        rows,
        ...consequence(commits, world),
      };
    }),
  };
}

function clientRows(operation: ClientOperation | undefined): readonly Row[] {
  if (operation === undefined) return [{ label: 'request', value: null }];
  const item = operation.args?.item;
  if (item !== undefined) return [{ label: 'orders', value: abridged(String(item), 12) }];
  return [{ label: 'sees balance', value: String(operation.answer?.result ?? '?') }];
}

function dataRow({ id, balance, books, lamps }: Service, latest: Commit | undefined): Row {
  if (id === PAYMENTS) return { label: 'balance', value: balance, stable: true };
  if (id === ORDERS) return { label: 'item', value: latest && abridged(latest.item, 12), stable: true };
  const shelves = [...(books > 0 ? [count(books, 'book')] : []), ...(lamps > 0 ? [count(lamps, 'lamp')] : [])];
  return { label: 'in stock', value: shelves.join(', ') || 'nothing', stable: true };
}

function commitCell({ order, outcome }: Commit, state: Service): Cell {
  if (FAILURES.includes(outcome)) return { text: outcome, color: 'red' };
  if (COMPENSATIONS.includes(outcome)) return { text: outcome, color: 'seeking', style: 'solid' };
  const isUndone = COMPENSATIONS.includes(outcomeOf(state, order) ?? outcome);
  return { text: outcome, color: 'green', style: isUndone ? 'struck' : 'solid' };
}

function outboxRow({ status }: ProcessState, state: Service): Row {
  const stable = keepsOutbox(state);
  const style = stable || status !== 'crashed' ? 'dashed' : 'struck';
  const { first, length } = state.outbox;
  const cells: Cell[] = first === undefined ? [] : [{ text: messages[first.type].caption(first), style }];
  return { label: stable ? 'outbox' : 'to send', cells: length > 1 ? [...cells, `+${length - 1}`] : cells, stable };
}

/** What follows from a service's latest commit. */
function consequence(commits: readonly Commit[], world: World): Card {
  const [latest, before] = [commits.at(-1), commits.at(-2)];
  if (latest === undefined) return {};
  const { order, outcome } = latest;
  const [atOrders, atPayments] = [ORDERS, PAYMENTS].map((id) =>
    stateIn(service, world, id)?.outcomes.get(String(order)),
  );
  switch (outcome) {
    case 'created':
      return isStuck(order, world) ? { tone: 'fault', note: 'stuck: its message is gone' } : {};
    case 'charged':
      if (atOrders === 'cancelled') return { tone: 'fault', note: 'charged for nothing' };
      return atOrders === 'created' ? { note: 'visible before the order ends' } : {};
    case 'declined':
    case 'refused':
      return { tone: 'seeking', note: 'this step fails' };
    case 'refunded':
      return before?.outcome === outcome
        ? { tone: 'fault', note: 'refunded twice' }
        : { tone: 'seeking', note: `compensates: ${PRICE} paid back` };
    case 'cancelled':
      return atPayments === 'charged' ? {} : { tone: 'seeking', note: 'all undone' };
    case 'confirmed':
      return { tone: 'leading', note: 'all done' };
    case 'reserved':
      return {};
  }
}

function isStuck(order: number, world: World): boolean {
  const services = statesIn(service, world);
  const isUnderWay = [...world.flights, ...world.undelivered, ...world.processes.flatMap(({ inbox }) => inbox)].some(
    ({ from, to }) => SERVICES.includes(from) && SERVICES.includes(to),
  );
  return !isUnderWay && !services.some(({ outbox }) => [...outbox].some((event) => event.order === order));
}
