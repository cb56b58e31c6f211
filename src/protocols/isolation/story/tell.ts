/** The sentence of the moment: what a statement sees, whom it waits for, and why a transaction ends as it does. */

import { say } from '#say';
import { triggerOf } from '../../common/past-events.ts';
import { isDownAtEnd } from '../../common/recent-history.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtStep, Occasion, Telling } from '../../toolkit.ts';
import { capitalized, count, joined, listOf, narration, statesIn, withStatus } from '../../toolkit.ts';
import { hasStaleReads, isDangerous } from '../algorithm/commit.ts';
import { isWriteConflict } from '../algorithm/execute.ts';
import { deadlocked, locksOf } from '../algorithm/locks.ts';
import {
  itemText,
  lastStep,
  type messages,
  type Reason,
  type Reply,
  short,
  steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { updatesSnapshot } from '../algorithm/plan.ts';
import { type Store, versionAt, writeOf } from '../algorithm/state.ts';
import { database, detectsDeadlocks } from '../algorithm/store.ts';
import { anomalyAt } from '../claims/anomalies.ts';
import { explanationOf, messagesOf, writesOf } from './explain.ts';

type At<Name extends keyof typeof steps> = AtStep<Parameters<(typeof steps)[Name]>[1]>;

/** Only the reason of an abort rests on these rules. The other sentences are read from the store. */
const despite = [updatesSnapshot, isWriteConflict, hasStaleReads, isDangerous];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    read: withStore(ofRead),
    search: ({ who, detail }) => ({
      text: say`${steps.search(who, detail)}.`,
      title: `${detail.client} finds ${count(detail.rows.length, 'row')}`,
      despite,
      focus: { chain: 1, key: 'Result' },
    }),
    write: ofWrite,
    wait: withStore(ofWait),
    decide: withStore((at, store) => (at.detail.reason ? ofAbort(at, at.detail.reason, store) : ofCommit(at, store))),
  },
  events: { crash: withStore(ofCrash), send: tellRetry, step: tellRetry },
});

function withStore<When extends Occasion>(teller: (at: When, store: Store) => Telling | undefined) {
  return (at: When) => statesIn(database, at.world()).map((store) => teller(at, store))[0];
}

function ofCrash({ who, world }: Occasion, store: Store): Telling | undefined {
  const txn = store.open.find(({ client }) => client === who);
  if (!txn || withStatus(world(), 'crashed', [who]).length === 0) return undefined;
  const locks = locksOf(store, txn).length > 0 ? say` and keeps its locks` : '';
  const text = say`<fault>${who} crashes</fault> during T${txn.id}. The database is not told, so the transaction stays open${locks}.`;
  return { text };
}

function ofRead({ detail: read }: At<'read'>, store: Store): Telling {
  const { client, txn, key } = read;
  const now = say`${client} reads ${itemText(read)}`;
  const usual = { title: now, despite, focus: { chain: 1, key: 'Result' } };
  const writer = store.open.find((one) => one.id !== txn && writeOf(one, key) !== undefined)?.client;
  if (read.dirty)
    return {
      text: say`${now}, which ${writer ?? `T${read.writer}`} has not committed: <fault>a dirty read</fault>.`,
      title: now,
      weight: 'harm',
      focus: { ...usual.focus, also: [writesOf(writer ?? [], key)], fault: { type: 'Result', to: client } },
    };
  if (read.writer === txn) return { ...usual, text: say`<now>${now}</now>, which the same transaction wrote.` };
  if (versionAt(store, key).writer !== read.writer)
    return { ...usual, text: say`<now>${now}</now> from the snapshot of T${txn}, although a newer version exists.` };
  const hidden = writer === undefined ? '' : say` ${writer}’s write is not committed, so it is hidden.`;
  return { ...usual, text: say`<now>${now}</now> in transaction T${txn}.${hidden}` };
}

function ofWrite({ event, who, detail, past }: At<'write'>): Telling {
  const now = steps.write(who, detail);
  const focus = { chain: 0, effects: false, also: [writesOf(detail.client, detail.key)] };
  // A write that has waited for a lock runs in the same handler as the commit that frees it.
  const end = lastStep('decide', past);
  const wasFreed = end?.detail.outcome === 'commit' && past.cause(end.id) === event.cause;
  const freed = wasFreed ? say`${end.detail.client} commits and releases the lock. ` : '';
  return { text: say`${freed}<now>${now}</now>. The write is not committed yet.`, title: now, despite, focus };
}

function ofWait({ detail, decided }: At<'wait'>, store: Store): Telling {
  const { client, key } = detail;
  const text = say`${client} <now>waits for the lock on ${short(key)}</now>, held by ${listOf(detail.holders)}.`;
  const stuck = deadlocked(store).map((one) => one.client);
  const why = say`The lock on ${short(key)} is held by ${listOf(detail.holders)}.`;
  if (!stuck.includes(client)) return { text, title: `${client} waits`, why, despite, focus: { chain: 1 } };
  const ignored = decided(detectsDeadlocks)?.departs ? say` The database does not look for it.` : '';
  return {
    text: say`${text} ${listOf(stuck)} now wait for each other: <fault>a deadlock</fault>.${ignored}`,
    title: 'Deadlock',
    despite,
    weight: 'harm',
    focus: { chain: 1, also: stuck.map((from) => ({ type: 'Statement', from })) },
  };
}

function ofCommit({ detail: { client, txn }, past }: At<'decide'>, store: Store): Telling {
  // Others may have committed in the same instant.
  const latest = store.committed.slice(Math.max(0, store.committed.length - store.clients.length));
  const own = latest.find(({ id }) => id === txn);
  const anomaly = own && anomalyAt(store, own.commit);
  if (anomaly !== undefined)
    return {
      text: say`${explanationOf(anomaly)} Yet ${client} commits.`,
      title: capitalized(anomaly.name),
      despite,
      weight: 'harm',
      focus: { chain: anomaly.transactions.length > 2 ? 1 : 0, effects: false, also: messagesOf(anomaly) },
    };
  const settled = say`${client} commits T${txn}`;
  const writes = own?.writes ?? [];
  const text = joined([
    say`<settled>${settled}</settled>.`,
    writes.length > 0 &&
      say`That makes ${writes.length > 2 ? 'its writes' : listOf(writes.map(itemText))} visible to new transactions.`,
    isDownAtEnd(past, client) && say`${client} sent this before crashing.`,
  ]);
  return {
    text,
    title: settled,
    despite,
    focus: { chain: 1, settled: { type: 'Result', to: client } },
  };
}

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

/** The aborts by which the levels differ. */
const TITLES: Partial<Record<Reason, string>> = {
  'write-conflict': 'write conflict',
  'stale-read': 'outdated read',
  'serialization-failure': 'not serializable',
  deadlock: 'deadlock',
};

const CHECKS: Partial<Record<Reason, Telling['rule']>> = {
  'write-conflict': isWriteConflict,
  'stale-read': hasStaleReads,
};

function ofAbort(at: At<'decide'>, reason: Reason, store: Store): Telling {
  const { event, detail, past } = at;
  if (triggerOf(past, event.id)?.kind === 'restart') {
    const ends = stepsIn('decide', past, { since: event.at }).filter(({ id }) => past.cause(id) === event.cause);
    const open = listOf(ends.map((end) => `${end.detail.client}’s T${end.detail.txn}`));
    const text = say`Recovery rolls back what was open at the crash: ${open}.`;
    return { text, title: 'Recovery rolls back', weight: 'key', focus: { chain: 0 } };
  }
  const fault = reason === 'requested' ? 'rolls back' : 'is aborted';
  const ending = say`${detail.client}’s transaction T${detail.txn} <fault>${fault}</fault>.`;
  const stale = reason === 'stale-read' || reason === 'serialization-failure' ? staleRead(at, store) : undefined;
  const risk =
    reason === 'stale-read' ? say`The check at commit finds that` : say`Committing both could cause an anomaly`;
  const answer = { type: 'Result', to: detail.client };
  const also = [...(stale?.messages ?? []), answer];
  const unmet = reason === 'not-met' ? lastStep('read', past, (one) => one.detail.txn === detail.txn) : undefined;
  const cause = unmet
    ? say`${detail.client} reads ${itemText(unmet.detail)}. That is not the required value`
    : stale && say`${stale.text} ${risk}`;
  return {
    text: cause ? say`${cause}, so ${ending}` : say`${ending} ${WHY[reason]}`,
    plain: ending,
    title: TITLES[reason] ? `${detail.client} aborted: ${TITLES[reason]}` : `${detail.client} ${fault}`,
    why: reason === 'requested' ? undefined : WHY[reason],
    weight: 'key',
    rule: CHECKS[reason],
    focus: { chain: stale ? 0 : 1, effects: false, also, key: 'Result', fault: answer },
  };
}

/** A read of the transaction that another's commit has made outdated. */
function staleRead({ detail: { client, txn }, past }: At<'decide'>, store: Store) {
  const read = lastStep(
    'read',
    past,
    ({ detail }) =>
      detail.txn === txn &&
      detail.writer !== txn &&
      !detail.dirty &&
      versionAt(store, detail.key).writer !== detail.writer,
  )?.detail;
  if (read === undefined) return undefined;
  const { key } = read;
  const { value, commit } = versionAt(store, key);
  const writer = store.committed.get(commit - 1)?.client ?? '';
  const where = (reply: Reply): boolean =>
    reply.txn === txn && reply.item?.key === key && reply.item.value === read.value;
  return {
    text: say`${client} read ${itemText(read)}, but ${writer} has committed ${itemText({ key, value })}.`,
    messages: [{ type: 'Result', where }, writesOf(writer, key)],
  };
}
