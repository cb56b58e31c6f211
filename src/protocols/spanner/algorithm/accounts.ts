/** Two accounts, each stored by its own group of three servers. */
import type { Cast, ProcessId } from '../../toolkit.ts';

export const ACCOUNTS = ['Alice', 'Bob'] as const;
export type Account = (typeof ACCOUNTS)[number];

export const GROUPS = { Alice: ['A1', 'A2', 'A3'], Bob: ['B1', 'B2', 'B3'] } as const;
const SERVERS: readonly ProcessId[] = [...GROUPS.Alice, ...GROUPS.Bob];

export const names = { A: 'Alice’s server', B: 'Bob’s server', C: 'Client' };

export const cast: Cast = {
  kindOf: () => 'server',
  named: (count) => SERVERS.slice(0, count),
  check: (processes) =>
    SERVERS.every((id) => processes.includes(id)) ? undefined : `the servers must be ${SERVERS.join(',')}`,
};

export function accountOf(server: ProcessId): Account {
  return server.startsWith('A') ? 'Alice' : 'Bob';
}

export function otherThan(account: Account): Account {
  return account === 'Alice' ? 'Bob' : 'Alice';
}

export function accountNamed(name: unknown): Account | undefined {
  return ACCOUNTS.find((account) => account.toLowerCase() === String(name).toLowerCase());
}

export function dollars(amount: number): string {
  return amount < 0 ? `−$${-amount}` : `$${amount}`;
}
