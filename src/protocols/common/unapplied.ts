/** Finds the write that a client was told is done, although no replica has let it take effect. */
import type { Operation, ProcessId, Trace } from '../../core/sim/define.ts';

/** `applied` names requests as `C1/2`. A client numbers its requests as it begins them. */
export function unappliedWrite({ operations }: Trace, applied: ReadonlySet<string>): Operation | undefined {
  const begun = new Map<ProcessId, number>();
  for (const operation of operations) {
    const { client, op, status } = operation;
    const request = (begun.get(client) ?? 0) + 1;
    if (op !== 'read' && status === 'ok' && !applied.has(`${client}/${request}`)) return operation;
    begun.set(client, request);
  }
  return undefined;
}
