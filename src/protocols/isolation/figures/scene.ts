/** The clients with their transactions, beside the database with its versions and locks. */
import type {
  Anomaly,
  Card,
  Cell,
  EventId,
  Pointer,
  ProcessId,
  ProcessState,
  Row,
  RunSoFar,
  Scene,
  World,
} from '../../toolkit.ts';
import { cardsOf, statesIn } from '../../toolkit.ts';
import { clientState, learn } from '../algorithm/client.ts';
import { blockersOf, deadlocked, locksOf, obstaclesOf } from '../algorithm/locks.ts';
import { type Item, itemText, payloadAt, REASONS, short, stepAt, stepsIn } from '../algorithm/messages.ts';
import { LEVEL_TITLES, readsSnapshot } from '../algorithm/options.ts';
import { nameOfTransaction, type Store, sessionOf, versionAt, versionsOf, writeOf } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';
import { latestAnomaly } from '../claims/anomalies.ts';
import { accessOf, isCurrent, onCall } from '../story/explain.ts';

/** The card of the database has room for so many keys, and for so many committed versions of each. */
const [MAX_KEYS, MAX_VERSIONS] = [6, 3];
const COLORS = ['1', '3', '2', '4', '5', '6'];

type Search = { readonly txn: number; readonly where: string };
type ColorOf = (client: ProcessId | undefined) => string;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const { clients, processes } = scenario;
  const [store] = statesIn(database, world);
  if (store === undefined) return {};
  const colorOf: ColorOf = (client) => COLORS[clients.indexOf(client ?? '') % COLORS.length] ?? 'grey';
  const anomaly = currentAnomaly(store, clients.length);
  const searches = stepsIn('search', trace, { latest: 2 * clients.length }).map(({ detail }) => detail);
  return {
    layout: { columns: [clients, processes] },
    cards: cardsOf(world, (process) => {
      if (!process.client) return databaseCard(store, keysOf(scenario), anomaly, colorOf);
      const hasQueries = scenario.workload.some(({ client, op }) => client === process.id && String(op) === 'select');
      return clientCard(process, store, anomaly, colorOf, hasQueries ? searches : undefined);
    }),
    pointers: waitsFor(store),
  };
}

/** The answer to a read says so, since it is often drawn without its request. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const item = payloadAt('Result', trace, send)?.item;
  return item && stepAt(trace, send - 1)?.name === 'read' ? `read ${itemText(item)}` : undefined;
}

/** The keys that the scenario names, those of its `initial` first. */
function keysOf({ initial, workload }: RunSoFar['scenario']): readonly string[] {
  const used = workload.flatMap(({ key, args }) => (args === undefined ? key : 'key' in args ? String(args.key) : []));
  return [...new Set([...Object.values(initial).flatMap((values) => Object.keys(values)), ...used])];
}

/** An anomaly stays in view until one of its clients begins another transaction. */
function currentAnomaly(store: Store, clients: number): Anomaly | undefined {
  const anomaly = latestAnomaly(store, clients);
  return anomaly && isCurrent(anomaly, store) ? anomaly : undefined;
}

function clientCard(
  process: ProcessState,
  store: Store,
  anomaly: Anomaly | undefined,
  colorOf: ColorOf,
  searches: readonly Search[] | undefined,
): Card {
  // The sentence tells a statement when the database runs it, so the card does not wait for the answer.
  const { reply, failure } = sessionOf(store, process.id);
  const state = clientState(process);
  const { latest, reads, writes } = reply ? learn(state, reply) : state.memory;
  const status = failure && failure.txn === latest?.txn ? 'aborted' : (latest?.status ?? 'open');
  const style = ({ open: 'dashed', committed: 'solid', aborted: 'struck' } as const)[status];
  const search = searches?.findLast(({ txn }) => txn === latest?.txn);
  const rows = [
    ...(searches ? [{ label: 'query', value: search && short(search.where) }] : []),
    { label: 'read', cells: reads.length === 0 && search ? ['no rows'] : [...new Set(reads.map(itemText))] },
    { label: 'wrote', cells: writes.map((item) => ({ text: itemText(item), color: colorOf(process.id), style })) },
  ];
  const role = latest === null ? '' : `T${latest.txn} ${status}`;
  const waiter = store.waiting.find(({ client }) => client === process.id);
  const obstacle = waiter && obstaclesOf(store, waiter)[0];
  if (obstacle !== undefined) return { role, tone: 'seeking', rows, note: `waits to lock ${short(obstacle.key)}` };
  if (latest?.reason !== undefined) return { role, tone: 'fault', rows, note: REASONS[latest.reason] };
  const missed = anomaly && missedBy(process.id, anomaly);
  if (missed !== undefined) {
    const sawLater = reads.some(({ key, value }) => key === missed.key && value === missed.value);
    return { role, tone: 'neutral', rows, note: `${sawLater ? 'first missed' : 'did not see'} ${itemText(missed)}` };
  }
  return { role, tone: status === 'committed' ? 'leading' : 'neutral', rows };
}

/** The write that replaced what the client's transaction read. */
function missedBy(client: ProcessId, { transactions, dependencies }: Anomaly): Item | undefined {
  const edge = dependencies.find(({ kind, from }) => kind === 'read-write' && transactions[from]?.client === client);
  return edge && accessOf(transactions[edge.to], 'write', edge.key);
}

function databaseCard(store: Store, keys: readonly string[], anomaly: Anomaly | undefined, colorOf: ColorOf): Card {
  const locks = store.open.flatMap((txn) =>
    locksOf(store, txn).map((lock) => ({
      ...lock,
      cell: { text: short(lock.key), subscript: nameOfTransaction(txn), color: colorOf(txn.client) },
    })),
  );
  const lockRow = (wanted: string): Row => ({
    label: `${wanted} locks`,
    cells: locks.flatMap(({ mode, cell }) => (mode === wanted ? cell : [])),
  });
  const doctors = onCall(store);
  const room = doctors === undefined ? MAX_KEYS : MAX_KEYS - 1;
  const shown = keys.slice(0, keys.length > room ? room - 1 : room);
  const rows = [
    ...shown.map((key) => versionsRow(store, key, colorOf)),
    ...(shown.length < keys.length ? [{ label: 'other keys', value: keys.length - shown.length }] : []),
    ...(store.level === 'two-phase-locking' ? [lockRow('read')] : []),
    ...(doctors === undefined ? [] : [onCallRow(doctors)]),
    ...(locks.some(({ mode }) => mode === 'write') ? [lockRow('write')] : []),
  ];
  const note = deadlocked(store).length > 0 ? 'deadlock' : anomaly && `${anomaly.name}: no serial order`;
  return { role: LEVEL_TITLES[store.level], tone: note === undefined ? 'following' : 'fault', rows, note };
}

function onCallRow(doctors: readonly string[]): Row {
  const cells = doctors.map((key): Cell => ({ text: short(key), color: 'green' }));
  return { label: 'on call', cells: cells.length > 0 ? cells : [{ text: 'nobody', color: 'fault', style: 'solid' }] };
}

/** The latest versions, then the writes that are not committed. An old version is struck once no snapshot has it. */
function versionsRow(store: Store, key: string, colorOf: ColorOf): Row {
  const versions = versionsOf(store, key);
  const first = Math.max(versions.get(0)?.value === null ? 1 : 0, versions.length - MAX_VERSIONS);
  const snapshots = readsSnapshot(store.level) ? store.open : [];
  const readersOf = (index: number) =>
    snapshots.filter((txn) => versionAt(store, key, txn.snapshot ?? Infinity).index === index);
  const shown = versions.slice(first).map((version, place) => {
    const isOld = first + place < versions.length - 1;
    return { ...version, isOld, readers: isOld ? readersOf(first + place) : [] };
  });
  const committed = shown.map(
    ({ value, writer, commit, isOld, readers }): Cell => ({
      text: short(value ?? '∅'),
      subscript: writer === 0 ? undefined : nameOfTransaction({ id: writer }),
      color: colorOf(store.committed.get(commit - 1)?.client),
      style: !isOld ? 'solid' : readers.length === 0 ? 'struck' : undefined,
    }),
  );
  const pending = store.open.flatMap((txn): Cell[] => {
    const text = writeOf(txn, key)?.value;
    return text === undefined
      ? []
      : [{ text: short(text ?? '∅'), subscript: nameOfTransaction(txn), color: colorOf(txn.client), style: 'dashed' }];
  });
  const from = shown.findIndex(({ readers }) => readers.length > 0);
  const readers = shown[from]?.readers.map(nameOfTransaction);
  const span = readers && { from, to: from + 1, label: `${readers.join(', ')} ${readers.length > 1 ? 'see' : 'sees'}` };
  return { label: short(key), cells: [...committed, ...pending], span };
}

function waitsFor(store: Store): readonly Pointer[] {
  return store.waiting.flatMap((waiter) =>
    blockersOf(store, waiter).map((to) => ({ from: waiter.client, to, label: 'waits for' })),
  );
}
