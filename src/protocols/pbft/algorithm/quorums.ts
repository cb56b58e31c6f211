/** The arithmetic of PBFT: how many may lie, how many must agree, and who is the primary. */
import type { ProcessId } from '../../../core/sim/define.ts';

/** The paper's f. */
export function toleratedLiars(replicas: number): number {
  return Math.floor((replicas - 1) / 3);
}

/** The smallest size at which two quorums share f + 1 replicas: 2f + 1 if there are 3f + 1. */
export function quorumOf(replicas: number, flaws: readonly string[]): number {
  const f = toleratedLiars(replicas);
  return flaws.includes('small-quorums') ? f + 1 : Math.ceil((replicas + f + 1) / 2);
}

export function primaryOf(replicas: readonly ProcessId[], view: number): ProcessId {
  return replicas[view % replicas.length] ?? '';
}

/** One of f + 1 equal replies comes from a loyal replica. */
export function replyQuorumOf(replicas: number, flaws: readonly string[]): number {
  return flaws.includes('first-reply') ? 1 : toleratedLiars(replicas) + 1;
}
