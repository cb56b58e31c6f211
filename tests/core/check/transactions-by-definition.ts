/** Random small histories, and the isolation levels by their definitions: every execution is tried. */
import type { IsolationLevel } from '../../../src/core/check/transactions/levels.ts';
import type { Access, Transaction } from '../../../src/core/check/transactions/transaction.ts';

type Store = Readonly<Record<string, readonly string[]>>;

export function randomOf(seed: number) {
  let state = seed * 7919 + 13;
  return (below: number) => {
    state = (state * 48271) % 2147483647;
    return Math.floor(state / 7) % below;
  };
}

/** Transactions run against a store that now and then answers from its past, or keeps what was aborted. */
export function randomHistory(seed: number, isList: boolean): Transaction[] {
  const random = randomOf(seed);
  const past: Store[] = [{}];
  let value = 0;
  return Array.from({ length: 2 + random(4) }, (_, index): Transaction => {
    const old = () => past[Math.max(0, past.length - 1 - random(3))] as Store;
    const snapshot = old();
    let own: Store = {};
    const accesses = Array.from({ length: 1 + random(3) }, (): Access => {
      const key = 'xyx'.charAt(random(3));
      if (random(2) === 0) {
        value += 1;
        own = { ...own, [key]: [...(own[key] ?? []), `${value}`] };
        return { op: isList ? 'append' : 'write', key, value: `${value}` };
      }
      const values = [...((random(6) === 0 ? old() : snapshot)[key] ?? []), ...(own[key] ?? [])];
      if (random(25) === 0) values.push(`${1 + random(6)}`);
      if (random(25) === 0) values.reverse();
      return isList ? { op: 'read-list', key, values } : { op: 'read', key, value: values.at(-1) ?? null };
    });
    const status = (['aborted', 'unknown'] as const)[random(10)] ?? 'committed';
    if (status === 'committed' || random(2) === 0) past.push(applied(past.at(-1) as Store, accesses));
    const span = 1 + random(2);
    return {
      name: `T${index}`,
      status,
      accesses,
      client: `${index % 2}`,
      begin: 2 * index,
      end: 2 * (index + span) - 1,
    };
  });
}

/** Blind writes of three registers, and reads of any of them: only a search finds an order of the versions. */
export function blindWrites(seed: number): Transaction[] {
  const random = randomOf(seed);
  const writes = Array.from({ length: 4 }, () => [...'xyz'].filter(() => random(3) > 0));
  return Array.from({ length: 7 }, (_, index): Transaction => {
    const accesses = [...'xyz'].flatMap((key): Access[] => {
      if (writes[index]?.includes(key)) return [{ op: 'write', key, value: `${index}` }];
      const writer = random(4);
      return writes[writer]?.includes(key) && random(4) > 0 ? [{ op: 'read', key, value: `${writer}` }] : [];
    });
    return { name: `T${index}`, status: 'committed', accesses, client: `${index}`, begin: 0, end: 1 + random(9) };
  });
}

function applied(store: Store, accesses: readonly Access[]): Store {
  const next = { ...store };
  for (const one of accesses)
    if (one.op === 'write' || one.op === 'append') next[one.key] = [...(next[one.key] ?? []), one.value];
  return next;
}

/** Some outcome of the unknown transactions and some order of commits explains every read. */
export function keeps(history: readonly Transaction[], level: IsolationLevel): boolean {
  const mustPrecede = (a: Transaction, b: Transaction) =>
    a.status === 'committed' &&
    (a.end as number) < (b.begin as number) &&
    (level.startsWith('strong-session') ? a.client === b.client : /^str/.test(level));
  const writesOf = ({ accesses }: Transaction) => accesses.filter(({ op }) => op === 'write' || op === 'append');
  const extend = (done: readonly Transaction[], stores: readonly Store[], left: readonly Transaction[]): boolean =>
    left.every(({ status }) => status !== 'committed') ||
    left.some((next) => {
      if (left.some((other) => mustPrecede(other, next))) return false;
      const sees = (store: Store, at: number) => {
        const read = next.accesses[at] as Access;
        const values = applied(store, next.accesses.slice(0, at))[read.key] ?? [];
        if (next.status !== 'committed') return true;
        if (read.op === 'read-list') return `${read.values}` === `${values}`;
        return read.op !== 'read' || read.value === (values.at(-1) ?? null);
      };
      const isSnapshot = (store: Store, taken: number) =>
        next.accesses.every((_, at) => sees(store, at)) &&
        done
          .slice(taken)
          .every(
            (other) =>
              !mustPrecede(other, next) && !writesOf(other).some((a) => writesOf(next).some((b) => a.key === b.key)),
          );
      const latest = stores.at(-1) as Store;
      const isExplained =
        level === 'read-committed'
          ? next.accesses.every(({ key }, at) =>
              writesOf({ ...next, accesses: next.accesses.slice(0, at) }).some((own) => own.key === key)
                ? sees(latest, at)
                : stores.some((store) => sees(store, at)),
            )
          : level.endsWith('snapshot-isolation')
            ? stores.some(isSnapshot)
            : isSnapshot(latest, done.length);
      const rest = left.filter((other) => other !== next);
      return isExplained && extend([...done, next], [...stores, applied(latest, next.accesses)], rest);
    });
  return extend(
    [],
    [{}],
    history.filter(({ status }) => status !== 'aborted'),
  );
}
