/** Generates valid transaction histories, with a workload like Jepsen's. */
import type { Access, Transaction } from '../../src/core/check/transactions/transaction.ts';
import { draw } from '../../src/core/sim/randomness.ts';

const CLIENTS = 10;
const KEYS_IN_USE = 10;
/** Jepsen retires a key after so many writes, which keeps its list short. */
const WRITES_PER_KEY = 32;

/** Strictly serializable: each transaction takes effect at one instant, and overlaps with those of the other clients. */
export function transactionHistory(count: number, kind: 'lists' | 'registers'): readonly Transaction[] {
  const slots = Array.from({ length: KEYS_IN_USE }, (_, key) => ({ key, values: [] as readonly string[] }));
  return Array.from({ length: count }, (_, index): Transaction => {
    const chance = (what: string, below: number): number => Math.floor(draw(1, `txn/${index}/${what}`) * below);
    const accesses = Array.from({ length: 1 + chance('length', 4) }, (__, step): Access => {
      const at = chance(`${step}/key`, KEYS_IN_USE);
      const old = slots[at] ?? { key: at, values: [] };
      const { key, values } = old.values.length < WRITES_PER_KEY ? old : { key: old.key + KEYS_IN_USE, values: [] };
      if (chance(`${step}/op`, 2) === 0)
        return kind === 'lists'
          ? { op: 'read-list', key: `${key}`, values }
          : { op: 'read', key: `${key}`, value: values.at(-1) ?? null };
      const value = `${values.length + 1}`;
      slots[at] = { key, values: [...values, value] };
      return { op: kind === 'lists' ? 'append' : 'write', key: `${key}`, value };
    });
    const [begin, end] = [index - chance('begin', CLIENTS / 2), index + chance('end', CLIENTS / 2)];
    return { name: `T${index}`, status: 'committed', client: `C${index % CLIENTS}`, begin, end, accesses };
  }).sort((a, b) => (a.begin ?? 0) - (b.begin ?? 0));
}
