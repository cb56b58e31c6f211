/** The arithmetic of PBFT: how many may lie, how many must agree, and who is the primary. */
import { clamp, type ProcessId, rulesOver } from '../../toolkit.ts';
import type { Input } from './options.ts';

/** The replicas, and the rules that they and their clients count by. */
export type Group = Pick<Input, 'processes' | 'rules'>;

/** The paper's f. */
export function toleratedLiars(replicas: number): number {
  return Math.floor((replicas - 1) / 3);
}

export function primaryOf(replicas: readonly ProcessId[], view: number): ProcessId {
  return replicas[view % replicas.length] ?? '';
}

export const rule = rulesOver(({ rules }: Group) => rules, {
  replicas: ['number', 'all replicas', ({ processes }) => processes.length],
  f: ['number', 'the liars that are tolerated', ({ processes }) => toleratedLiars(processes.length)],
  quorum: ['number', 'the size of a quorum', (group): number => quorumOf(group)],
  prepares: ['number', 'the matching prepares, counting the pre-prepare'],
  commits: ['number', 'the matching commits, counting its own'],
  replies: ['number', 'the replicas that have sent this same result'],
  ahead: ['number', 'the replicas that ask for a later view than its own'],
  calls: ['number', 'the replicas that ask for this view'],
});

export const quorumSize = rule('quorum', {
  says: 'Any two quorums share f + 1 replicas, so a quorum is 2f + 1 of 3f + 1.',
  source: 'Castro, Liskov 1999, §4.2',
  facts: ['replicas', 'f'],
  gives: 'number',
  is: 'ceil((replicas + f + 1) / 2)',
});

export function quorumOf(group: Group): number {
  return clamp(quorumSize(group), 1, group.processes.length + 1);
}
