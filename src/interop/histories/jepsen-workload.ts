/** What the calls of a Jepsen history mean: which object they work on, which operation each name is, and where the keys are. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { abridged, count, listOf } from '../../core/base/words.ts';
import type { OwnCheck, RecordedHistory } from '../../core/check/recorded-history.ts';
import type { OperationKind } from '../../core/model/scenario.ts';
import { type Edn, ednText, isList, isMap, numberOf } from './edn.ts';
import type { Call } from './history-calls.ts';
import { isTransaction } from './jepsen-entries.ts';

type SingleObject = Exclude<RecordedHistory['object'], OwnCheck>;
type Kind = OperationKind | 'add';

/** A call whose `value` and `answer` no longer hold the key. */
export interface KnownCall extends Call {
  readonly op: Kind;
  readonly key: string;
}

export interface Workload {
  readonly object: SingleObject;
  readonly calls: readonly KnownCall[];
  readonly notes: readonly string[];
}

const KINDS: readonly (readonly [Kind, RegExp])[] = [
  ['read', /^(?:read|get|final[-_]read|(?:read|get)[-_]set|set[-_]read)$/],
  ['write', /^(?:write|put)$/],
  ['cas', /^cas$/],
  ['append', /^append$/],
  ['add', /^(?:add|broadcast|(?:add|write)[-_]set|set[-_]add)$/],
];

/** Workloads that are known, and not checked. */
const OTHERS: readonly (readonly [string, RegExp])[] = [
  ['mutexes', /^(?:acquire|release)$/],
  ['queues', /^(?:enqueue|dequeue|drain)$/],
  ['bank transfers of this form', /^transfer$/],
  ['Kafka subscriptions', /^subscribe$/],
];

/** Operations that tell their object by their name. */
export const OWN_OBJECTS: ReadonlyMap<string, Exclude<OwnCheck, 'bank'>> = new Map([
  ['echo', 'echo'],
  ['generate', 'unique-ids'],
  ['send', 'kafka'],
  ['poll', 'kafka'],
  ['assign', 'kafka'],
]);

/** Names that a message lists. */
const MAX_NAMED = 5;

/** Every call is understood, or the history is refused. `asked`: the object, where the user named it. */
export function workloadOf(
  calls: readonly Call[],
  asked: SingleObject | undefined,
  initial: Edn,
): Result<Workload, string> {
  const kinds = new Map(
    [...new Set(calls.map(({ f }) => f))].map((f) => [f, KINDS.find(([, name]) => name.test(f))?.[0]]),
  );
  const changes = [...kinds.keys()].filter((f) => kinds.get(f) !== 'read');
  const [only = ''] = changes;
  // In a set or a counter, the one operation that is no read must be the add, whatever its name.
  const isRenamed =
    (asked === 'set' || asked === 'counter') && changes.length === 1 && isOwnName(only, kinds.get(only));
  if (isRenamed) kinds.set(only, 'add');
  const named: KnownCall[] = [];
  for (const call of calls) {
    const op = kinds.get(call.f);
    if (op === undefined)
      return fail(
        refusal(
          call,
          changes.filter((f) => kinds.get(f) === undefined),
          changes.length,
        ),
      );
    named.push({ op, ...call, key: call.key ?? '' });
  }
  const keyed = calls.some(({ key }) => key !== undefined) ? ok(named) : withKeys(named, asked);
  if (!keyed.ok) return keyed;
  const object = asked === undefined ? objectOf(keyed.value, initial) : ok(asked);
  if (!object.ok) return object;
  const isRegister = object.value === 'register' || object.value === 'kv';
  const misfit = named.find(({ op }) => op !== 'read' && (op === 'add') === isRegister);
  if (misfit !== undefined)
    return fail(`${misfit.where}: ${keyword(misfit.f)} is no operation of a ${isRegister ? 'register' : object.value}`);
  return ok({
    object: object.value,
    calls: keyed.value,
    notes: [...(isRenamed ? [`${keyword(only)} was taken for :add.`] : []), ...keylessAnswers(named, keyed.value)],
  });
}

/** A note on reads that ask for a key and whose answer does not repeat it. */
function keylessAnswers(written: readonly KnownCall[], keyed: readonly KnownCall[]): readonly string[] {
  const reads = keyed.filter(
    ({ key, answer }, at) => answer !== null && key !== written[at]?.key && answer === written[at]?.answer,
  );
  return reads
    .slice(0, 1)
    .map(
      ({ where }) =>
        `The answer is not [key value] in ${count(reads.length, 'read')}, first at ${where}. The whole answer was taken for the value of the key that the read asked for.`,
    );
}

function isOwnName(f: string, kind: Kind | undefined): boolean {
  return (
    f !== '' &&
    f !== 'txn' &&
    kind !== 'add' &&
    kind !== 'cas' &&
    !OWN_OBJECTS.has(f) &&
    !OTHERS.some(([, name]) => name.test(f))
  );
}

function refusal({ f, value, where }: Call, unknown: readonly string[], changes: number): string {
  if (isTransaction(f, value)) return `${where}: these are transactions; their object is txn`;
  if (f === '') return `${where}: :f is missing`;
  const object = OWN_OBJECTS.get(f);
  if (object !== undefined) return `${where}: ${keyword(f)} is an operation of the object ${object}`;
  const names = listOf(unknown.slice(0, MAX_NAMED).map(keyword));
  const other = OTHERS.find(([, name]) => name.test(f))?.[0];
  const what =
    other === undefined
      ? `${names} ${unknown.length > 1 ? 'are' : 'is'} not understood`
      : `${other} (${names}) are not checked`;
  const hint = other === undefined && changes === 1 ? `. If ${names} adds to a set or a counter, name that object` : '';
  return `${where}: ${what}, so there is no verdict. Lightcone checks registers (:read, :write, :cas, :append), sets (:add, :broadcast, :read), counters (:add, :read), banks (:transfer {:from :to :amount}, :read), transactions (:txn), echoes, unique IDs and Kafka logs${hint}`;
}

function keyword(f: string): string {
  return `:${abridged(f, 40)}`;
}

function objectOf(calls: readonly KnownCall[], initial: Edn): Result<SingleObject, string> {
  const answers = calls.filter(({ op, answer }) => op === 'read' && answer !== null).map(({ answer }) => answer);
  const isCollection = (value: Edn): boolean => isList(value) || value instanceof Set;
  const adds = calls.filter(({ op }) => op === 'add');
  if (adds.length === 0) {
    if (
      answers.length > 0 &&
      answers.every(isCollection) &&
      !calls.some(({ op, value }) => op === 'write' && isCollection(value))
    )
      return fail(
        'the reads answer lists, which nothing writes to a register. If they are the elements of a set, name that object',
      );
    const mayHoldMap =
      isMap(initial) || calls.some(({ op, value, answer }) => op !== 'read' && [value ?? answer].flat().some(isMap));
    if (answers.length > 0 && answers.every(isMap) && !mayHoldMap)
      return fail(
        'the reads answer maps, like the balances of a bank, but nothing writes a map. If this is a register, name that object',
      );
    return ok(calls.some(({ key }) => key !== '') ? 'kv' : 'register');
  }
  if (adds.some(({ f, value }) => f !== 'add' || numberOf(value) === undefined) || answers.some(isCollection))
    return ok('set');
  if (answers.length > 0) return ok('counter');
  // Tests add each element of a set once.
  return ok(new Set(adds.map(({ value }) => value)).size === adds.length ? 'set' : 'counter');
}

/** With independent keys a value is `[key value]`, and that of a cas `[key [old new]]` or `[key old new]`. */
function withKeys(calls: readonly KnownCall[], asked: SingleObject | undefined): Result<readonly KnownCall[], string> {
  const hasKeys = isKeyed(calls, asked);
  if (hasKeys === undefined)
    return fail(
      'the values are pairs, but reads name no key. Name the object: kv if a pair is [key value], otherwise register',
    );
  if (!hasKeys) {
    const odd = calls.find(
      ({ op, value, answer }) => op === 'read' && isMap(value) && ednText(value) !== ednText(answer),
    );
    return odd === undefined
      ? ok(calls)
      : fail(`${odd.where}: a read of ${quote(ednText(odd.value))} is not understood: expected nil or [key nil]`);
  }
  const keyed: KnownCall[] = [];
  for (const call of calls) {
    const split = call.op === 'read' ? splitRead(call) : splitChange(call);
    if (split === undefined)
      return fail(
        `${call.where}: other operations have [key value], but this one has ${quote(ednText(call.answer ?? call.value))}${call.op === 'read' ? ` for ${quote(ednText(call.value))}` : ''}`,
      );
    keyed.push(split);
  }
  return ok(keyed);
}

/** undefined: the values do not tell. */
function isKeyed(calls: readonly KnownCall[], asked: SingleObject | undefined): boolean | undefined {
  const reads = calls.filter(({ op }) => op === 'read');
  if (reads.some(({ value }) => isPair(value) && value[1] === null)) return true;
  const isKeyedCas = (value: Edn): boolean =>
    isList(value) && (value.length === 3 || (isPair(value[1]) && !isList(value[0]) && value[0] !== null));
  if (calls.some(({ op, value }) => op === 'cas' && isKeyedCas(value))) return true;
  const changes = calls.filter(({ op }) => op !== 'read' && op !== 'cas');
  if (changes.length === 0 || !changes.every(({ value }) => isPair(value))) return false;
  if (reads.length === 0 || reads.some(({ value }) => value !== null)) return true;
  if (changes.some(({ op }) => op === 'add')) return false;
  return asked === undefined ? undefined : asked === 'kv';
}

function splitChange(call: KnownCall): KnownCall | undefined {
  const { op, value } = call;
  if (!isList(value) || value.length < 2 || value.length > (op === 'cas' ? 3 : 2)) return undefined;
  const [key = null, ...rest] = value;
  return { ...call, key: ednText(key), value: rest.length > 1 ? rest : (rest[0] ?? null), answer: null };
}

/** The invocation may hold the key alone, and the answer the value alone. */
function splitRead(call: KnownCall): KnownCall | undefined {
  const { value, answer, status } = call;
  const asked = isList(value) ? (value[0] ?? null) : value;
  if (!isPair(answer) || (asked !== null && ednText(answer[0]) !== ednText(asked))) {
    const isLost = status === 'ok' && (asked === null || isPair(answer));
    return isLost ? undefined : { ...call, key: asked === null ? '' : ednText(asked) };
  }
  return { ...call, key: ednText(answer[0]), answer: answer[1] };
}

export function isPair(value: Edn | undefined): value is readonly [Edn, Edn] {
  return isList(value) && value.length === 2;
}
