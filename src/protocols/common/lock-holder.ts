/** Aims one of a topic's actions at the holder of a lock. */
import type { Press } from '../../core/sim/define.ts';

/** The holder has `role`. If the lock is free, the fault hits a waiter's turn, or else the run's first. */
export function onHolder({ withRole }: Press, role: string, fault: (target: string) => string): string {
  const [holder] = withRole(role);
  const [waiter] = withRole('waiting');
  return holder ? fault(holder) : `when "step role role=${role}${waiter ? ` on ${waiter}` : ''}" ${fault('it')}`;
}
