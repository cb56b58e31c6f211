/** The sentence of the moment: what a statement sees, whom it waits for, and why a transaction ends as it does. */

import { count, listOf } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type Scenario,
  type StepsOf,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { isDownAtEnd, triggerOf } from '../../common/past-events.ts';

import { tellRetry } from '../../common/retries.ts';
import { deadlocked, locksOf } from '../algorithm/locks.ts';
import { itemText, type Reason, type Reply, short, stepOf, steps, stepsIn } from '../algorithm/messages.ts';
import { type Store, versionAt, writeOf } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';
import { anomalyAt } from '../claims/anomalies.ts';
import { capitalized, explanationOf, messagesOf, writesOf } from './explain.ts';

type Detail<Name> = Extract<StepsOf<typeof steps>, { name: Name }>['detail'];

const RECENT_READS = 32;

const WHY: Readonly<Record<Reason, string>> = {
  requested: 'Its writes are discarded.',
  'not-met': 'The value that it read is not the one that it requires.',
  'not-a-number': 'It can only calculate with whole numbers.',
  'duplicate-key': 'A row with the key that it inserts exists already.',
  'write-conflict': 'Another transaction has written the same key since its snapshot.',
  'stale-read': 'Another transaction has since changed what it read.',
  'serialization-failure': 'It missed another transaction’s write, so its commit might fit no serial order.',
  deadlock: 'It is the youngest in the deadlock, and its locks are now free.',
  disconnected: 'One of its statements may be missing, so it must not commit.',
};

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'crash') return ofCrash(event.process ?? '', world());
  const step = stepOf(event);
  if (step === undefined) return tellRetry(event, world, past);
  if (step.name === 'begin') return undefined;
  const [store] = statesIn(database, world());
  if (store === undefined) return undefined;
  const told = ofStep(step, event, store, past);
  const { client } = step.detail;
  const isOwnAct = step.name !== 'decide' || step.detail.outcome === 'commit';
  return isOwnAct && isDownAtEnd(past, client)
    ? { ...told, text: `${told.text} ${client} sent this before crashing.` }
    : told;
}

function ofStep(
  { name, detail }: Exclude<StepsOf<typeof steps>, { name: 'begin' }>,
  event: TraceEvent,
  store: Store,
  past: Trace,
): Telling {
  const { client } = detail;
  switch (name) {
    case 'read':
      return ofRead(detail, store);
    case 'search': {
      const title = `${client} finds ${count(detail.rows.length, 'row')}`;
      return { text: `${steps.search(client, detail)}.`, title, focus: { chain: 1, key: 'Result' } };
    }
    case 'write': {
      const now = steps.write(client, detail);
      const focus = { chain: 0, effects: false, also: [writesOf(client, detail.key)] };
      // A write that has waited for a lock runs in the same handler as the commit that frees it.
      const end = stepsIn('decide', past, { latest: 1 }).find(({ id }) => past.cause(id) === event.cause)?.detail;
      const freed = end?.outcome === 'commit' ? `${end.client} commits and releases the lock. ` : '';
      return { text: `${freed}${now}. The write is not committed yet.`, title: now, phrases: { now }, focus };
    }
    case 'wait':
      return ofWait(detail, store);
    case 'decide':
      return triggerOf(past, event.id)?.kind === 'restart' ? ofRecovery(event, past) : ofDecision(detail, store, past);
  }
}

function ofCrash(who: ProcessId, world: World): Telling | undefined {
  const [store] = statesIn(database, world);
  const txn = store?.open.find(({ client }) => client === who);
  if (!store || !txn || withStatus(world, 'crashed', [who]).length === 0) return undefined;
  const fault = `${who} crashes`;
  return {
    text: `${fault} during T${txn.id}. The database is not told, so the transaction stays open${locksOf(store, txn).length > 0 ? ' and keeps its locks' : ''}.`,
    phrases: { fault },
  };
}

function ofRecovery({ at, cause }: TraceEvent, past: Trace): Telling {
  const ends = stepsIn('decide', past, { since: at }).filter(({ id }) => past.cause(id) === cause);
  return {
    text: `Recovery rolls back what was open at the crash: ${listOf(ends.map(({ detail }) => `${detail.client}’s T${detail.txn}`))}.`,
    title: 'Recovery rolls back',
    weight: 'key',
    focus: { chain: 0 },
  };
}

function ofRead(read: Detail<'read'>, store: Store): Telling {
  const { client, txn, key } = read;
  const now = `${client} reads ${itemText(read)}`;
  const told = { title: now, phrases: { now }, focus: { chain: 1, key: 'Result' } };
  const writer = store.open.find((one) => one.id !== txn && writeOf(one, key) !== undefined)?.client;
  if (read.dirty)
    return {
      text: `${now}, which ${writer ?? `T${read.writer}`} has not committed: a dirty read.`,
      title: now,
      weight: 'harm',
      phrases: { fault: 'a dirty read' },
      focus: { ...told.focus, also: [writesOf(writer ?? [], key)], fault: { type: 'Result', to: client } },
    };
  if (read.writer === txn) return { ...told, text: `${now}, which the same transaction wrote.` };
  if (versionAt(store, key).writer !== read.writer)
    return { ...told, text: `${now} from the snapshot of T${txn}, although a newer version exists.` };
  const hidden = writer === undefined ? '' : ` ${writer}’s write is not committed, so it is hidden.`;
  return { ...told, text: `${now} in transaction T${txn}.${hidden}` };
}

function ofWait(wait: Detail<'wait'>, store: Store): Telling {
  const { client, key } = wait;
  const text = `${steps.wait(client, wait)}.`;
  const now = `waits for the lock on ${short(key)}`;
  const stuck = deadlocked(store).map((one) => one.client);
  if (!stuck.includes(client)) return { text, title: `${client} waits`, phrases: { now }, focus: { chain: 1 } };
  return {
    text: `${text} ${listOf(stuck)} now wait for each other: a deadlock.${store.flaws.includes('no-deadlock-detection') ? ' The database does not look for it.' : ''}`,
    title: 'Deadlock',
    weight: 'harm',
    phrases: { now, fault: 'a deadlock' },
    focus: { chain: 1, also: stuck.map((from) => ({ type: 'Statement', from })) },
  };
}

function ofDecision({ client, txn, reason }: Detail<'decide'>, store: Store, past: Trace): Telling {
  const answer = { type: 'Result', to: client };
  if (reason !== undefined) {
    const fault = reason === 'requested' ? 'rolls back' : 'is aborted';
    const stale =
      reason === 'stale-read' || reason === 'serialization-failure' ? staleRead(txn, store, past) : undefined;
    const risk = reason === 'stale-read' ? 'The check at commit finds that' : 'Committing both could cause an anomaly';
    return {
      text: stale
        ? `${stale.text} ${risk}, so ${client}’s transaction T${txn} ${fault}.`
        : `${client}’s transaction T${txn} ${fault}. ${WHY[reason]}`,
      title: `${client} ${fault}`,
      weight: 'key',
      phrases: { fault },
      focus: {
        chain: stale ? 0 : 1,
        effects: false,
        also: [...(stale?.messages ?? []), answer],
        key: 'Result',
        fault: answer,
      },
    };
  }
  // Others may have committed in the same instant.
  const own = store.committed
    .slice(Math.max(0, store.committed.length - store.clients.length))
    .find(({ id }) => id === txn);
  const anomaly = own && anomalyAt(store, own.commit);
  const settled = `${client} commits T${txn}`;
  if (anomaly !== undefined)
    return {
      text: `${explanationOf(anomaly)} Yet ${client} commits.`,
      title: capitalized(anomaly.name),
      weight: 'harm',
      phrases: { fault: anomaly.name },
      focus: { chain: anomaly.transactions.length > 2 ? 1 : 0, effects: false, also: messagesOf(anomaly) },
    };
  const written = own?.writes.length
    ? ` That makes ${own.writes.length > 2 ? 'its writes' : listOf(own.writes.map(itemText))} visible to new transactions.`
    : '';
  return { text: `${settled}.${written}`, title: settled, phrases: { settled }, focus: { chain: 1, settled: answer } };
}

/** A read of the transaction that another's commit has made outdated. */
function staleRead(txn: number, store: Store, past: Trace) {
  const read = stepsIn('read', past, { latest: RECENT_READS }).find(
    ({ detail }) =>
      detail.txn === txn &&
      detail.writer !== txn &&
      !detail.dirty &&
      versionAt(store, detail.key).writer !== detail.writer,
  )?.detail;
  if (read === undefined) return undefined;
  const { client, key } = read;
  const { value, commit } = versionAt(store, key);
  const writer = store.committed.get(commit - 1)?.client ?? '';
  const where = (reply: Reply): boolean =>
    reply.txn === txn && reply.item?.key === key && reply.item.value === read.value;
  return {
    text: `${client} read ${itemText(read)}, but ${writer} has committed ${itemText({ key, value })}.`,
    messages: [{ type: 'Result', where }, writesOf(writer, key)],
  };
}
