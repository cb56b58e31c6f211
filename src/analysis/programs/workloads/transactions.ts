/** The txn-rw-register and txn-list-append workloads. A task's value is a list of steps, `[f, key, value]`. */
import { count } from '../../../core/base/words.ts';
import type { Access, Transaction } from '../../../core/check/transactions/transaction.ts';
import { undecided } from '../../../core/check/verdict.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { canonicalText } from '../exact-json.ts';
import { ANYTHING, exchange, isListOf, itemsOf, LIST, type Shape } from './answers.ts';
import { findingOf, worstOf } from './checking.ts';
import { allowsMissedOwnWrites, checkConsistency } from './consistency-models.ts';
import { keyPool } from './key-pool.ts';
import { transactionName } from './operation-text.ts';
import type { TestOperation, Workload, WorkloadFinding } from './workload.ts';

type Write = 'w' | 'append';

const STATUSES = { ok: 'committed', fail: 'aborted', unknown: 'unknown' } as const;
/** Nodes answer these for a key that nobody wrote. Written values count from 1. */
const UNWRITTEN: readonly string[] = ['null', '0', '-1', '""', '[]'];
const NOTHING_READ = 'no read returned a written value from another transaction, so the history shows nothing';
const NOT_REPLICATED =
  'No read returned a value that was written at another node. As in Maelstrom, nodes need not replicate to pass.';

export const txnRwRegister: Workload = transactionWorkload('w', ANYTHING);
export const txnListAppend: Workload = transactionWorkload('append', LIST);

function transactionWorkload(write: Write, read: Shape): Workload {
  const isStep = (step: Json): boolean => {
    const [f, , value = null] = itemsOf(step);
    return itemsOf(step).length === 3 && (f === write || (f === 'r' && read.fits(value)));
  };
  const steps: Shape = {
    text: `a list of ["r", key, ${write === 'w' ? 'value' : 'list'}] and ["${write}", key, value]`,
    fits: (value) => isListOf(value, isStep),
  };
  return {
    load(settings, random) {
      const pool = keyPool(settings, random);
      const step = (): Json => (random() < 0.5 ? ['r', pool.key(), null] : [write, ...pool.write()]);
      const maxLength = settings.maxTxnLength ?? 4;
      return () => ({ f: 'txn', value: Array.from({ length: 1 + Math.floor(random() * maxLength) }, step) });
    },
    move: ({ value }, [answer], memory) => exchange({ type: 'txn', txn: value }, answer, memory, ['txn', steps]),
    check(history, { consistencyModels }) {
      const transactions = history.map((operation) => transactionOf(operation, write));
      const models = consistencyModels.length > 0 ? consistencyModels : ['strict-serializable'];
      const findings = models.map((model) => checkAgainst(transactions, model));
      const message = findings.map((finding) => finding.message).join(' ');
      const notes = [...notesOn(transactions), ...findings.flatMap((finding) => finding.notes ?? [])];
      const worst = worstOf(findings);
      if (worst !== undefined) return { ...worst, notes };
      const reach = reachOfWrites(transactions, history);
      if (reach === 'nobody') return { ...findingOf(undecided(NOTHING_READ)), notes };
      if (reach === 'own node' && new Set(history.map(({ node }) => node)).size > 1) notes.push(NOT_REPLICATED);
      return { verdict: 'holds', message, operations: [], notes };
    },
  };
}

/** The writes are taken from the request, and only the values of the reads from the answer. */
function transactionOf(operation: TestOperation, write: Write): Transaction {
  const { client, status, invoke, return: end } = operation;
  const steps = itemsOf(operation.value).map(itemsOf);
  const reads = itemsOf(operation.result)
    .map(itemsOf)
    .filter(([f]) => f === 'r');
  const isComplete = reads.length === steps.filter(([f]) => f === 'r').length;
  const accesses = steps.flatMap(([f, number, written]): Access[] => {
    const key = String(number);
    if (f !== 'r') return [{ op: write === 'w' ? 'write' : write, key, value: String(written) }];
    const [, answeredKey, found = null] = reads.shift() ?? [];
    if (!isComplete || (answeredKey !== number && answeredKey !== key)) return [];
    if (write === 'append') return [{ op: 'read-list', key, values: itemsOf(found).map(canonicalText) }];
    const value = canonicalText(found);
    return [{ op: 'read', key, value, version: UNWRITTEN.includes(value) ? null : value }];
  });
  return {
    name: transactionName(operation),
    status: STATUSES[status],
    accesses,
    hasUnansweredRead: accesses.length < steps.length,
    client,
    begin: invoke,
    ...(status !== 'unknown' && end !== null && { end }),
  };
}

/** Who has read what another transaction wrote. */
function reachOfWrites(
  transactions: readonly Transaction[],
  history: readonly TestOperation[],
): 'nobody' | 'own node' | 'other node' {
  const writers = new Map<string, TestOperation | undefined>();
  for (const [index, { accesses }] of transactions.entries())
    for (const access of accesses)
      if (access.op === 'write' || access.op === 'append') writers.set(`${access.key} ${access.value}`, history[index]);
  let isRead = false;
  for (const [index, { accesses }] of transactions.entries())
    for (const access of accesses)
      for (const value of access.op === 'read-list' ? access.values : [access.value]) {
        const writer = writers.get(`${access.key} ${value}`);
        if (writer === undefined || writer === history[index]) continue;
        if (writer.node !== history[index]?.node) return 'other node';
        isRead = true;
      }
  return isRead ? 'own node' : 'nobody';
}

function checkAgainst(transactions: readonly Transaction[], model: string): WorkloadFinding {
  const found = checkConsistency(transactions, model);
  if (found.verdict !== 'violated') return { ...found, operations: [] };
  const { verdict, message, anomaly } = found;
  if (anomaly.code === 'internal' && allowsMissedOwnWrites(model)) {
    const note = `${anomaly.explanation.join(' ')} Maelstrom allows that under ${model}, so reads of a key that their transaction had written were skipped.`;
    return { ...checkAgainst(transactions.map(withoutInternalReads), model), notes: [note] };
  }
  const indexOf = new Map(transactions.map(({ name }, index) => [name, index]));
  return { verdict, message, operations: anomaly.transactions.flatMap(({ name }) => indexOf.get(name) ?? []) };
}

function withoutInternalReads(transaction: Transaction): Transaction {
  const written = new Set<string>();
  const accesses = transaction.accesses.filter(({ op, key }) => {
    if (op === 'read' || op === 'read-list') return !written.has(key);
    written.add(key);
    return true;
  });
  return { ...transaction, accesses };
}

function notesOn(transactions: readonly Transaction[]): readonly string[] {
  const notes: string[] = [];
  const standIn = transactions
    .flatMap(({ accesses }) => accesses.filter((access) => access.op === 'read'))
    .find(({ version, value }) => version === null && value !== 'null');
  if (standIn !== undefined)
    notes.push(
      `A read of key ${standIn.key} returns ${standIn.value}, which nobody wrote. It was taken for the first value of a key; the protocol asks for null.`,
    );
  const partial = transactions.filter(({ status, hasUnansweredRead }) => status === 'committed' && hasUnansweredRead);
  if (partial.length > 0)
    notes.push(`In ${count(partial.length, 'answer')} the reads are not those of the request, so they were skipped.`);
  return notes;
}
