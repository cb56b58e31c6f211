/** The clients' operations as work, where a write is done only if some replica has let it take effect. */
import { neverApplied } from '#strings/common-cluster.ts';
import { waitForOne } from '#strings/work.ts';
import type { Job, Operation, ProcessId, RunSoFar, Trace, Work } from '../toolkit.ts';
import { operationWork } from '../toolkit.ts';

/** `applied` names requests as `C1/2`. */
export function appliedWork(run: RunSoFar, applied: readonly string[]): readonly Work[] {
  const lost = unappliedWrites(run.trace, new Set(applied));
  const jobs = lost.map(
    ({ client, invoke, return: until }): Job => ({
      process: client,
      from: invoke,
      until: until ?? invoke,
      status: 'abandoned',
    }),
  );
  return [
    { id: 'unapplied', jobs, tell: ({ planned }) => neverApplied(planned), wait: waitForOne('write') },
    ...operationWork(run),
  ];
}

/** A client numbers its requests as it begins them. */
function unappliedWrites({ operations }: Trace, applied: ReadonlySet<string>): readonly Operation[] {
  const begun = new Map<ProcessId, number>();
  return operations.filter(({ client, op, status }) => {
    const request = (begun.get(client) ?? 0) + 1;
    begun.set(client, request);
    return op !== 'read' && status === 'ok' && !applied.has(`${client}/${request}`);
  });
}
