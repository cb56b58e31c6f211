/** The lin-kv workload. A task's value is `[key, null]`, `[key, value]` or `[key, [from, to]]`. */
import { count } from '../../../core/base/words.ts';
import { checkHistory } from '../../../core/check/check-history.ts';
import { undecided } from '../../../core/check/verdict.ts';
import type { Operation } from '../../../core/model/trace/trace-event.ts';
import { canonicalText } from '../exact-json.ts';
import { ANYTHING, exchange, itemsOf } from './answers.ts';
import { findingOf, recorded } from './checking.ts';
import type { Random, Task, TestOperation, Workload, WorkloadFinding, WorkloadSettings } from './workload.ts';

/** Clients then move to a new key, which keeps the search for an order short. */
const OPERATIONS_PER_KEY = 128;

export const linKv: Workload = {
  load,
  timeout: (latency) => Math.max(10 * latency, 1_000_000),
  move({ f: type, value: pair }, [answer], memory) {
    const [key = null, value = null] = itemsOf(pair);
    if (type === 'read') return exchange({ type, key }, answer, memory, ['value', ANYTHING]);
    const [from = null, to = null] = itemsOf(value);
    return exchange(type === 'cas' ? { type, key, from, to } : { type, key, value }, answer, memory);
  },
  check,
};

/** Each group of 2n clients shares a key: n of them read, and n write. In an incomplete group every client does both. */
function load({ nodeCount, concurrency }: WorkloadSettings, random: Random): (client: number) => Task {
  const size = 2 * nodeCount;
  const groups = Math.ceil(concurrency / size);
  const counts = new Map<number, number>();
  const drawValue = (): number => Math.floor(random() * 5);
  return (client) => {
    const group = Math.floor(client / size);
    const done = counts.get(group) ?? 0;
    counts.set(group, done + 1);
    const key = group + groups * Math.floor(done / OPERATIONS_PER_KEY);
    const reads = (group + 1) * size <= concurrency ? client % size < nodeCount : random() < 0.5;
    if (reads) return { f: 'read', value: [key, null] };
    return random() < 1 / 3
      ? { f: 'write', value: [key, drawValue()] }
      : { f: 'cas', value: [key, [drawValue(), drawValue()]] };
  };
}

function check(history: readonly TestOperation[]): WorkloadFinding {
  const operations = history.map(operationOf);
  const found = findingOf(checkHistory(operations, { model: 'linearizable' }));
  const isUnread = found.verdict === 'holds' && !operations.some(({ op, status }) => op === 'read' && status === 'ok');
  const skipped = history.filter(isNullRead).length;
  const notes = skipped > 0 ? [`${count(skipped, 'read')} returned null. As in Maelstrom, that fits any state.`] : [];
  const culprit = operations[found.operations.at(-1) ?? -1];
  const isZeroWritten = operations.some(
    ({ key, value, status, invoke }) =>
      key === culprit?.key && value === '0' && status !== 'fail' && invoke < (culprit.return ?? 0),
  );
  if ((culprit?.expected ?? culprit?.result) === '0' && !isZeroWritten)
    notes.push('Nobody had written 0. For a key that does not exist, answer with error 20.');
  return { ...(isUnread ? findingOf(undecided('no read returned a value')) : found), notes };
}

function operationOf(one: TestOperation): Operation {
  const [number, value] = itemsOf(one.value);
  const key = `key ${number}`;
  if (isNullRead(one)) return recorded(one, { op: 'read', key, status: 'fail' });
  if (one.f === 'read') return recorded(one, { op: 'read', key, result: canonicalText(one.result) });
  if (one.f === 'write') return recorded(one, { op: 'write', key, value: String(value) });
  const [from, to] = itemsOf(value);
  const result = one.status === 'ok' ? true : null;
  return recorded(one, { op: 'cas', key, expected: String(from), value: String(to), result });
}

function isNullRead({ f, status, result }: TestOperation): boolean {
  return f === 'read' && status === 'ok' && result === null;
}
