/** An anomaly in its clients' terms, with the statements that caused it. */
import { say, type Words } from '#say';
import { type Anomaly, listOf, type MessageQuery, type ProcessId, type Transaction } from '../../toolkit.ts';
import { type Item, itemText, type Reply, type Request } from '../algorithm/messages.ts';
import { dataOf, nameOfTransaction, openOf, type Store, sessionOf, versionAt } from '../algorithm/state.ts';
import { anomalyText } from '../claims/claims.ts';

const ON_CALL = 'on-call';

/** The keys whose committed value is `on-call`. undefined: none began with it, so the data is no duty roster. */
export function onCall(store: Store): readonly string[] | undefined {
  const data = dataOf(store);
  if (!data.some(({ key }) => versionAt(store, key, 0).value === ON_CALL)) return undefined;
  return data.filter(({ value }) => value === ON_CALL).map(({ key }) => key);
}

/** None of its clients has begun another transaction since. */
export function isCurrent({ transactions }: Anomaly, store: Store): boolean {
  const latestOf = (client: ProcessId): string =>
    nameOfTransaction({ id: openOf(store, client)?.id ?? sessionOf(store, client).reply?.txn ?? 0 });
  return transactions.every(({ client = '' }) => transactions.some(({ name }) => name === latestOf(client)));
}

/** The first read or write of a key. */
export function accessOf(txn: Transaction | undefined, op: 'read' | 'write', key: string): Item | undefined {
  const access = txn?.accesses.find((one) => one.op === op && one.key === key);
  return access?.op === 'read-list' ? undefined : access;
}

export function explanationOf(anomaly: Anomaly): Words {
  const names = listOf(anomaly.transactions.map(({ name }) => name));
  return say`${causeOf(anomaly) ?? say`No serial order of ${names} gives this result`}: <fault>${anomalyText(anomaly.name)}</fault>.`;
}

/** Only a cycle of two transactions has a short cause. */
function causeOf({ name, transactions, dependencies }: Anomaly): Words | undefined {
  const missed = dependencies.find(({ kind }) => kind === 'read-write');
  const back = dependencies.find((one) => one !== missed);
  if (transactions.length !== 2 || missed === undefined || back === undefined) return undefined;
  const reader = transactions[missed.from]?.client ?? '';
  const writer = transactions[missed.to]?.client ?? '';
  const write = accessOf(transactions[missed.to], 'write', missed.key);
  if (write === undefined) return undefined;
  if (back.kind === 'read-write')
    return say`${listOf([reader, writer].sort())} each checked first, but missed the other’s write`;
  const read = accessOf(transactions[missed.from], 'read', missed.key);
  const own = accessOf(transactions[missed.from], 'write', missed.key);
  if (name === 'lost update' && read && own)
    return say`${reader} read ${itemText(read)} and missed ${writer}’s change, then overwrote it with ${itemText(own)}`;
  if (name === 'lost update') return say`${reader} overwrote ${writer}’s ${itemText(write)} without building on it`;
  if (name === 'phantom') return say`${writer}’s ${itemText(write)} changed which rows match ${reader}’s search`;
  const seen = accessOf(transactions[missed.to], 'write', back.key);
  return name === 'read skew' && back.kind === 'write-read' && seen !== undefined
    ? say`${reader} saw ${writer}’s ${itemText(seen)}, but missed ${itemText(write)} from the same transaction`
    : undefined;
}

export function writesOf(from: ProcessId | readonly ProcessId[], key?: string): MessageQuery {
  const where = ({ statement }: Request): boolean =>
    ['write', 'insert', 'add', 'update', 'delete'].includes(statement.op) &&
    (key === undefined || !('key' in statement) || statement.key === key);
  return { type: 'Statement', from, where };
}

/** The reads and writes at both ends of each dependency. Longer cycles have too many to draw. */
export function messagesOf({ transactions, dependencies }: Anomaly): readonly MessageQuery[] {
  if (transactions.length > 2) return [];
  return dependencies.flatMap(({ kind, from, to, key }) => {
    const write = (index: number): MessageQuery => writesOf(transactions[index]?.client ?? [], key);
    if (kind === 'write-write') return [write(from), write(to)];
    const isMissed = kind === 'read-write';
    const reader = transactions[isMissed ? from : to];
    const writer = isMissed ? to : from;
    const written = accessOf(transactions[writer], 'write', key)?.value;
    const read = isMissed ? accessOf(reader, 'read', key)?.value : written;
    const where = ({ txn, item, rows }: Reply): boolean =>
      nameOfTransaction({ id: txn }) === reader?.name &&
      (rows === undefined
        ? item?.key === key && item.value === read
        : rows.some((row) => row.key === key && row.value === written) !== isMissed);
    return [{ type: 'Result', where }, write(writer)];
  });
}
