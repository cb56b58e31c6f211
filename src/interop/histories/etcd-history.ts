/**
 * The `operations.json` files of etcd's robustness reports, as operations on registers. A request that is more than one
 * such operation is taken apart into operations that it implies: they can show a violation, but not that there is none.
 */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { count } from '../../core/base/words.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import { type Edn, ednText, fieldOf, isList, nameOf, numberOf } from './edn.ts';
import { type Content, type HistoryOptions, MAX_HISTORY_OPERATIONS } from './history-content.ts';

/** What a key holds when it does not exist. `ednText` puts a value of these letters in quotes. */
const ABSENT = 'nil';

/** An operation without its client and times. `maybe`: it need not have happened, even if its request did. */
type Step = Pick<Operation, 'op' | 'key' | 'value' | 'expected' | 'result'> & { readonly maybe?: true };

/** What only all requests together tell, and what is found out on the way. */
interface Report {
  /** By key and revision: the value. */
  readonly versions: Map<string, string>;
  /** By key and value: how many puts have it. */
  readonly puts: Map<string, number>;
  /** By lease: the keys that were put with it. */
  readonly leases: Map<string, Set<string>>;
  readonly unchecked: Set<string>;
  oldReads: number;
}

export function etcdHistory(requests: readonly Edn[], { initial }: HistoryOptions): Result<Content, string> {
  const report = reportOf(requests);
  const operations: Operation[] = [];
  for (const [index, request] of requests.entries()) {
    const [client, call, end] = ['ClientId', 'Call', 'Return'].map((name) => numberOf(fieldOf(request, name)));
    if (client === undefined || call === undefined || end === undefined)
      return fail(`operation ${index + 1}: ClientId, Call and Return must be numbers`);
    const steps = stepsOf(request, report);
    if (!steps.ok) return fail(`operation ${index + 1}: ${steps.error}, so there is no verdict`);
    if (isAnswered(request) && end < call) return fail(`operation ${index + 1}: Return lies before Call`);
    for (const { maybe, ...step } of steps.value) {
      const outcome =
        isAnswered(request) && maybe !== true
          ? ({ return: end / 1000, status: 'ok' } as const)
          : ({ return: null, status: 'unknown', result: null } as const);
      operations.push({ ...step, client: `C${client}`, invoke: call / 1000, ...outcome });
    }
    if (operations.length > MAX_HISTORY_OPERATIONS) break;
  }
  const first = initial === undefined ? ABSENT : initial;
  const isUnwritten = ({ op, key, result }: Operation): boolean =>
    op === 'read' &&
    typeof result === 'string' &&
    result !== first &&
    result !== ABSENT &&
    !report.puts.has(pair(key, result));
  if (new Set(requests.map((request) => fieldOf(request, 'ClientId'))).size === 1 && operations.some(isUnwritten))
    return fail(
      'these are the operations of one client, which reads what others wrote: give the whole folder of the report',
    );
  const notes = ['Values were checked. Revisions and watches were not.'];
  if (report.oldReads > 0)
    notes.push(`Skipped: ${count(report.oldReads, 'read')} of old revisions, which need not be linearizable.`);
  return ok({ object: 'kv', operations, initial: first, unchecked: [...report.unchecked], notes });
}

/** After an error, a timeout above all, a request may still have taken effect. */
function isAnswered(request: Edn): boolean {
  return !['Error', 'ClientError', 'PartialResponse', 'Persisted'].some((name) =>
    Boolean(fieldOf(request, 'Output', name)),
  );
}

function reportOf(requests: readonly Edn[]): Report {
  const report: Report = { versions: new Map(), puts: new Map(), leases: new Map(), unchecked: new Set(), oldReads: 0 };
  for (const request of requests) {
    const results = [fieldOf(request, 'Output', 'Range'), ...listAt(request, 'Output', 'Txn', 'Results')];
    for (const entry of results.flatMap((result) => listAt(result, 'KVs')))
      report.versions.set(pair(textAt(entry, 'Key'), textAt(entry, 'ModRevision')), valueIn(entry));
    const branch = branchOf(request);
    for (const put of textAt(request, 'Input', 'Type') === 'put'
      ? [putOf(request)]
      : branch.map((one) => fieldOf(one, 'Put'))) {
      const [key, value, lease] = [textAt(put, 'Key'), valueIn(put), textAt(put, 'LeaseID')];
      report.puts.set(pair(key, value), (report.puts.get(pair(key, value)) ?? 0) + 1);
      if (isAnswered(request)) report.versions.set(pair(key, textAt(request, 'Output', 'Revision')), value);
      if (lease !== '') report.leases.set(lease, (report.leases.get(lease) ?? new Set<string>()).add(key));
    }
  }
  return report;
}

function stepsOf(request: Edn, report: Report): Result<readonly Step[], string> {
  const type = textAt(request, 'Input', 'Type');
  if (type === 'txn') return transactionSteps(request, report);
  if (type === 'put') return ok([putStep(putOf(request), report)]);
  if (type === 'range') {
    const range = fieldOf(request, 'Input', 'Range');
    if (textAt(range, 'Revision') === '') return ok(readSteps(range, fieldOf(request, 'Output', 'Range'), report));
    report.oldReads += 1;
    return ok([]);
  }
  if (type === 'leaseRevoke') {
    const keys = [...(report.leases.get(textAt(request, 'Input', 'LeaseRevoke', 'LeaseID')) ?? [])];
    return ok(keys.map((key) => ({ ...deleteStep(key), maybe: true })));
  }
  // These change no key.
  if (['leaseGrant', 'defragment', 'compact'].includes(type)) return ok([]);
  return fail(`${type === '' ? 'an Input without a Type' : `the request ${quote(type)}`} is not understood`);
}

function transactionSteps(request: Edn, report: Report): Result<readonly Step[], string> {
  const results = listAt(request, 'Output', 'Txn', 'Results');
  const steps: Step[] = [];
  for (const [place, operation] of branchOf(request).entries()) {
    const type = textAt(operation, 'Type');
    if (type === 'put-operation') steps.push(putStep(fieldOf(operation, 'Put'), report));
    else if (type === 'delete-operation') steps.push(deleteStep(textAt(operation, 'Delete', 'Key')));
    else if (type !== 'range-operation') return fail(`the operation ${quote(type)} is not understood`);
    else for (const step of readSteps(fieldOf(operation, 'Range'), results[place] ?? null, report)) steps.push(step);
  }
  const effects = isAnswered(request) ? steps : steps.filter(({ op }) => op !== 'read');
  if (effects.length > 1) report.unchecked.add('transactions of several operations');
  const conditions = listAt(request, 'Input', 'Txn', 'Conditions');
  if (conditions.length === 0) return ok(effects);
  const guarded = conditions.length === 1 ? guardedSteps(request, conditions[0] ?? null, effects, report) : undefined;
  if (guarded === undefined) report.unchecked.add('conditions');
  return ok(guarded ?? effects);
}

/** A condition on a key's revision as a cas on its value; undefined: no one value stands for that revision. */
function guardedSteps(
  request: Edn,
  condition: Edn,
  steps: readonly Step[],
  report: Report,
): readonly Step[] | undefined {
  const [key, revision] = [textAt(condition, 'Key'), textAt(condition, 'ExpectedRevision')];
  const expected = revision === '' ? ABSENT : report.versions.get(pair(key, revision));
  if (
    expected === undefined ||
    textAt(condition, 'ExpectedVersion') !== '' ||
    (report.puts.get(pair(key, expected)) ?? 0) > 1
  )
    return undefined;
  const [step] = steps;
  if (steps.length > 1 || (step !== undefined && step.key !== key)) return undefined;
  const isWriteOnSuccess =
    step?.op === 'write' && !listAt(request, 'Input', 'Txn', 'OperationsOnFailure').some(isChange);
  if (!hasFailed(request)) return isWriteOnSuccess ? [{ ...step, op: 'cas', expected, result: true }] : undefined;
  if (step?.op === 'write') return undefined;
  // A read of another value says all that the failed condition says.
  return step !== undefined && step.result !== expected
    ? steps
    : [{ op: 'cas', key, expected, value: expected, result: false }, ...steps];
}

/** The operations of a transaction that were carried out; without an answer, all that may have been. */
function branchOf(request: Edn): readonly Edn[] {
  const [onSuccess = [], onFailure = []] = ['OperationsOnSuccess', 'OperationsOnFailure'].map((name) =>
    listAt(request, 'Input', 'Txn', name),
  );
  return isAnswered(request) ? (hasFailed(request) ? onFailure : onSuccess) : [...onSuccess, ...onFailure];
}

function hasFailed(request: Edn): boolean {
  return isAnswered(request) && fieldOf(request, 'Output', 'Txn', 'Failure') === true;
}

function isChange(operation: Edn): boolean {
  return textAt(operation, 'Type') !== 'range-operation';
}

function readSteps(range: Edn, answer: Edn, report: Report): readonly Step[] {
  const entries = listAt(answer, 'KVs');
  if (textAt(range, 'End') !== '') {
    if (answer !== null) report.unchecked.add('reads of several keys');
    return entries.map((entry) => ({ op: 'read', key: textAt(entry, 'Key'), result: valueIn(entry) }));
  }
  const [entry] = entries;
  const read = {
    op: 'read',
    key: textAt(range, 'Start'),
    result: entry === undefined ? ABSENT : valueIn(entry),
  } as const;
  return [answer === null ? { ...read, maybe: true } : read];
}

function putOf(request: Edn): Edn {
  return fieldOf(request, 'Input', 'Put') ?? fieldOf(request, 'Input');
}

function putStep(put: Edn, report: Report): Step {
  if (textAt(put, 'LeaseID') !== '') report.unchecked.add('leases');
  return { op: 'write', key: textAt(put, 'Key'), value: valueIn(put), result: null };
}

function deleteStep(key: string): Step {
  return { op: 'write', key, value: ABSENT, result: null };
}

/** A long value is reported by its hash. */
function valueIn(holder: Edn): string {
  const value = fieldOf(holder, 'Value');
  const text = typeof value === 'string' ? value : textAt(value, 'Value');
  if (textAt(value, 'Hash') !== '') return `#${textAt(value, 'Hash')}`;
  return text === ABSENT || /^["#]/.test(text) ? ednText(text) : text;
}

/** Unused fields are missing, null, 0 or empty: all give ''. */
function textAt(value: Edn, ...path: readonly string[]): string {
  const field = fieldOf(value, ...path);
  return field === null || field === 0 ? '' : nameOf(field);
}

function listAt(value: Edn, ...path: readonly string[]): readonly Edn[] {
  const field = fieldOf(value, ...path);
  return isList(field) ? field : [];
}

function pair(key: string, other: string): string {
  return JSON.stringify([key, other]);
}
