/** Warnings about code: they stand in the message of a claim that holds. */
import type { Verdict } from '../core/sim/protocol/claims.ts';

export function isWarning({ holds, message }: Verdict): boolean {
  return holds === true && message.startsWith('Warning: ');
}
