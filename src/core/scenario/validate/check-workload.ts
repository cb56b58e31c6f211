/** Validates the workload: each entry happens once or repeats, and has exactly the values that its operation takes. */
import { own } from '../../base/own.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { listed, quote, unknownWord } from '../../base/sentences.ts';
import { listOf } from '../../base/words.ts';
import type { Json, OperationKind, Request } from '../../model/scenario.ts';
import type { OwnOperation } from '../../sim/protocol/syntax.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { toUnresolvedLine } from '../../sim/staging/written.ts';
import { type CheckedJson, OPERATIONS } from '../json/json-schema.ts';
import { countValues, withSortedKeys } from '../json/json-values.ts';
import { MAX_ARGUMENT_DEPTH, MAX_ARGUMENTS_LENGTH, MAX_OPERATIONS, MAX_VALUE_LENGTH } from '../limits.ts';
import type { ProblemList } from '../problems.ts';
import { formatMicros } from '../units.ts';
import { type Cast, isClient } from './cast.ts';
import { type LineContext, namedFirst, readTimes, standsForProcess } from './check-staged.ts';

type Entry = NonNullable<CheckedJson['workload']>[number];

const ARGUMENT = /^[A-Za-z]\w{0,63}$/;
/** Every request has these fields already. */
const RESERVED = ['type', 'id', 'from'];

/** Returns the valid requests and reports the others. */
export function readWorkload(entries: readonly Entry[], context: LineContext): readonly Request[] {
  const { protocol, cast, problems } = context;
  const requests = entries.flatMap((written, index) => {
    const declared = protocol.ownOperations?.find(({ op }) => op === written.op);
    const entry = declared ? withViaApart(written, declared) : written;
    const path = `workload[${index}]`;
    isClient(entry.client, cast, `${path}.client`, problems);
    const doubt = entry.key && protocol.keyWarning?.(entry.key);
    if (doubt) problems.warn?.({ path, message: doubt });
    const when = readWhen(entry, path, problems);
    const input = declared
      ? readOwnInput(entry, declared, cast, path, problems)
      : readInput(entry, protocol, path, problems);
    const via = entry.via && namedFirst(entry.via, context);
    if (via !== undefined) standsForProcess(via, `${path}.via`, context);
    const line = when && input && { client: entry.client, ...input, ...(via && { via }), when };
    return line ? [toUnresolvedLine<Request>({ line, condition: entry.when }, cast)] : [];
  });
  const operations = requests.reduce((sum, request) => sum + countOperations(request), 0);
  if (operations > MAX_OPERATIONS) {
    problems.add('workload', `makes ${operations} operations; ${MAX_OPERATIONS} are the most`);
  }
  return requests;
}

/** Text cannot tell `via` from an argument. It is one only if the operation takes it. */
function withViaApart(entry: Entry, { takes }: OwnOperation): Entry {
  const { via, ...args } = entry.args ?? {};
  return typeof via !== 'string' || Object.hasOwn(takes, 'via') ? entry : { ...entry, args, via };
}

/** The number of operations that an entry expands to. */
export function countOperations({ when }: Pick<Request, 'when'>): number {
  return 'at' in when ? 1 : Math.floor((when.until - when.from) / when.every) + 1;
}

function readWhen(entry: Entry, path: string, problems: ProblemList): Request['when'] | undefined {
  const { at, from, until, every } = entry;
  if ((entry.when ?? entry.after ?? entry.for) !== undefined) {
    const [first, last] = readTimes(entry, path, problems);
    const hasCondition = entry.when !== undefined && from === undefined;
    if (hasCondition && last === undefined && every === undefined) return { at: first };
    if (hasCondition && last !== undefined && every !== undefined) return { from: first, until: last, every };
    problems.add(path, 'happens once `when` a condition is true, or from then `every` so often `for` a time');
    return undefined;
  }
  if (at !== undefined && from === undefined && until === undefined && every === undefined) return { at };
  if (at !== undefined || from === undefined || until === undefined || every === undefined) {
    problems.add(path, 'happens either `at` a time or `from` one `until` another, `every` so often');
    return undefined;
  }
  if (until > from) return { from, until, every };
  problems.add(
    `${path}.until`,
    `must be after the beginning: ${formatMicros(until)} is not after ${formatMicros(from)}`,
  );
  return undefined;
}

function readInput(
  entry: Entry,
  { id, operations, ownOperations = [] }: ProtocolDefinition,
  path: string,
  problems: ProblemList,
): Omit<Request, 'client' | 'when'> | undefined {
  const op = OPERATIONS.find((one) => one === entry.op);
  if (!operations.includes(entry.op)) {
    const known = [...operations, ...ownOperations.map(({ op }) => op)];
    const unknown = unknownWord(entry.op, `no operation of ${id}`, known);
    problems.add(`${path}.op`, op === undefined ? unknown : `${id} has no operation ${op}${listed(known)}`);
    return undefined;
  }
  if (op === undefined) {
    const args = readArguments(entry, path, problems);
    // A name that code declares stands in for a kind of operation: see `Request`.
    return args && { op: entry.op as OperationKind, key: '', args };
  }
  if (entry.args !== undefined) problems.add(`${path}.args`, `a ${op} has a key, not arguments`);
  else if (entry.key === undefined) problems.add(`${path}.key`, 'is missing');
  const values = readValues(entry, path, problems);
  return values && entry.key !== undefined ? { op, key: entry.key, ...values } : undefined;
}

function readOwnInput(
  { key, value, expected, args = {} }: Entry,
  { op, takes, example, optional = [], check }: OwnOperation,
  cast: Cast,
  path: string,
  problems: ProblemList,
): Omit<Request, 'client' | 'when'> | undefined {
  const names = Object.keys(takes);
  const hasOthers = (key ?? value ?? expected) !== undefined || Object.keys(args).some((name) => !names.includes(name));
  const isLeftOut = (name: string): boolean => own(args, name) === undefined;
  if (hasOthers || names.some((name) => isLeftOut(name) && !optional.includes(name))) {
    problems.add(
      path,
      names.length === 0
        ? `${op} takes no arguments`
        : `${op} ${optional.length === 0 ? 'needs exactly' : 'takes'} ${listOf(names.map((name) => `${name}=…`))}, as in ${example}`,
    );
    return undefined;
  }
  const values: Record<string, Json> = {};
  for (const [name, kind] of Object.entries(takes)) {
    if (isLeftOut(name)) continue;
    const read = readOwnArgument(name, kind, own(args, name), cast);
    if (!read.ok) {
      problems.add(`${path}.args`, read.error);
      return undefined;
    }
    values[name] = read.value;
  }
  const error = check?.(values);
  if (error !== undefined) {
    problems.add(`${path}.args`, error);
    return undefined;
  }
  // The name stands in for a kind of operation: see `Request`.
  return { op: op as OperationKind, key: '', args: values };
}

function readOwnArgument(
  name: string,
  kind: OwnOperation['takes'][string],
  value: unknown,
  { processes }: Cast,
): Result<Json, string> {
  const text = ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : undefined;
  if (kind === 'integer')
    return Number.isSafeInteger(value) ? ok(Number(value)) : fail(`${name} must be a whole number`);
  if (kind === 'position')
    return Number.isSafeInteger(value) && Number(value) >= 0
      ? ok(Number(value))
      : fail(`${name} must be a whole number from 0`);
  if (kind === 'text')
    return text && text.length <= MAX_VALUE_LENGTH
      ? ok(text)
      : fail(`${name} must be a text of 1 to ${MAX_VALUE_LENGTH} characters, in quotes if it has a blank or a comma`);
  const named: unknown[] = [value].flat();
  if (named.length === 0 || (named.length > 1 && kind === 'server'))
    return fail(`${name} must name ${kind === 'server' ? 'one server' : 'servers'}`);
  const unknown = named.findIndex((one) => typeof one !== 'string' || !processes.includes(one));
  if (unknown >= 0) {
    const one = named[unknown];
    const word = typeof one === 'string' || typeof one === 'number' ? String(one) : name;
    return fail(unknownWord(word, 'no server of this run', processes));
  }
  const servers = processes.filter((process) => named.includes(process));
  return ok(servers.length > 1 ? servers : String(servers[0]));
}

function readArguments(
  { op, key, value, expected, args = {} }: Entry,
  path: string,
  problems: ProblemList,
): Request['args'] {
  if (key !== undefined || value !== undefined || expected !== undefined) {
    problems.add(path, `each argument of ${op} has a name, as in ${op} element=milk`);
    return undefined;
  }
  const wrong = Object.keys(args).find(
    (name) => !ARGUMENT.test(name) || RESERVED.includes(name) || name in Object.prototype,
  );
  if (wrong !== undefined) {
    problems.add(`${path}.args`, `${quote(wrong)} cannot name an argument: use a word other than ${listOf(RESERVED)}`);
    return undefined;
  }
  if (countValues(args, MAX_ARGUMENT_DEPTH) === Infinity || JSON.stringify(args).length > MAX_ARGUMENTS_LENGTH) {
    const limits = `${MAX_ARGUMENTS_LENGTH} characters, ${MAX_VALUE_LENGTH} in one text, and ${MAX_ARGUMENT_DEPTH} levels`;
    problems.add(`${path}.args`, `must be JSON with at most ${limits}`);
    return undefined;
  }
  // `countValues` has found only JSON.
  return withSortedKeys(args as Json) as NonNullable<Request['args']>;
}

function readValues(
  { op, value, expected }: Entry,
  path: string,
  problems: ProblemList,
): Pick<Request, 'value' | 'expected'> | undefined {
  if (expected !== undefined && op !== 'cas') {
    problems.add(`${path}.expected`, `only a cas expects a value, not a ${op}`);
    return undefined;
  }
  if (op === 'read' && value !== undefined) {
    problems.add(`${path}.value`, 'a read has no value');
    return undefined;
  }
  if (op !== 'cas') return value === undefined ? {} : { value };
  if (value !== undefined) return { value, expected: expected ?? null };
  problems.add(`${path}.value`, 'is missing: a cas says what to write');
  return undefined;
}
