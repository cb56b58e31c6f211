/** Every protocol as busy as a scenario may be. */
import { MAX_CLIENTS, MAX_KEY_LENGTH, MAX_REQUESTS, MAX_VALUE_LENGTH } from '../src/scenario/limits.ts';
import type { ProtocolDefinition } from '../src/sim/protocol.ts';

/** Clients ask in turn, 100,000 times in all; `ask` says what for each row. */
function rows(count: number, clients: number, ask: (row: number) => string): string {
  const every = count * 6.1;
  const row = (index: number) =>
    `@${index * 6 + 1}ms..600s every=${every.toFixed(1)}ms C${(index % clients) + 1} ${ask(index)}`;
  return Array.from({ length: count }, (_, index) => row(index)).join('\n');
}

/** By name, the texts to choose from: the first that the protocol takes is used. */
export function loadsOf({ id, operations, gallery }: ProtocolDefinition): (readonly [string, readonly string[]])[] {
  const idle = (gallery[0]?.text ?? id).split('\n')[0]?.replace(/ duration=\S+/, '');
  if (operations.length === 0) return [[id, [`${idle} duration=600s`]]];
  const keys = ['x', ...(gallery[0]?.text.match(/(?<= (?:read|write) )[^\s=]+/) ?? [])];
  const texts = (count: number, ask: (row: number, key: string) => string) =>
    [MAX_CLIENTS, 2, 1].flatMap((clients) =>
      keys.map((key) => `${id} clients=${clients} duration=600s\n${rows(count, clients, (row) => ask(row, key))}`),
    );
  const long = (row: number) => String(row).padEnd(MAX_VALUE_LENGTH, 'v');
  const read = operations.includes('read') ? 'read' : operations[0];
  return operations.flatMap((op) => {
    if (op === 'cas') return [];
    const alone = [`${id} ${op}`, texts(MAX_CLIENTS, (_, key) => `${op} ${key}`)] as const;
    if (op === 'read') return operations.length === 1 ? [alone] : [];
    const longValues = texts(MAX_CLIENTS, (row, key) =>
      row % 2 === 0 ? `${op} ${key}=${long(row)}` : `${read} ${key}`,
    );
    const manyKeys = texts(MAX_REQUESTS, (row) => `${op} ${`k${row}`.padEnd(MAX_KEY_LENGTH, 'k')}`);
    const withReads = texts(MAX_CLIENTS, (row, key) => `${row % 2 === 0 ? op : read} ${key}`);
    return [
      alone,
      [`${id} ${op} and read`, withReads],
      [`${id} ${op} long values`, longValues],
      [`${id} ${op} many keys`, manyKeys],
    ] as const;
  });
}

/** Each flaw under the last load with reads; a protocol without clients has only one. */
export function flawsOf(protocol: ProtocolDefinition): ReturnType<typeof loadsOf> {
  const loads = loadsOf(protocol);
  const [name, texts = []] = loads.findLast(([title]) => title.endsWith(' and read')) ?? loads[0] ?? [];
  return protocol.flaws.map(({ id }) => [`${name}, break ${id}`, texts.map((text) => `${text}\nbreak ${id}`)]);
}
