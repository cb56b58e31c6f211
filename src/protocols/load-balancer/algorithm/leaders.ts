/** Under the policy `leader`, each partition of the data has one server that handles all its requests. */
import { type ProcessId, present, rulesOver } from '../../toolkit.ts';
import type { Settings } from './options.ts';
import type { Pool } from './policy.ts';

const rule = rulesOver(({ rules }: Settings) => rules, {
  partition: ['number', 'the partition of the request, from 1'],
});

export const leaderNumber = rule('leader-number', {
  says: 'The server with this number leads the partition. After the last server, the count begins again.',
  source: 'Kleppmann 2017, ch. 6; the placement is ours',
  gives: 'number',
  facts: ['partition'],
  is: 'partition',
});

export function hasLeaders({ options }: Settings): boolean {
  return options.policy === 'leader';
}

/** Requests belong to the partitions in turn. */
export function leaderFor(state: Pool, request: number): ProcessId {
  const { backends, options } = state;
  const number = leaderNumber(state, { partition: ((request - 1) % options.partitions) + 1 });
  return present(backends.at((number - 1) % backends.length), 'leader').server;
}

export function partitionsOf(state: Pool, server: ProcessId): readonly number[] {
  const all = Array.from({ length: state.options.partitions }, (_, index) => index + 1);
  return all.filter((partition) => leaderFor(state, partition) === server);
}
