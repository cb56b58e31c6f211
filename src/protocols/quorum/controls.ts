/** The actions and settings beside the figure of quorums. */
import type { Controls, Request, Scenario } from '../toolkit.ts';

const SIZES = { from: 1, to: 7, step: 1 };

export const controls = (): Controls => ({
  actions: [{ request: 'write' }, { request: 'read' }],
  settings: [
    { count: 'S', title: 'Replicas N', range: { ...SIZES, from: 3 } },
    { option: 'R', range: SIZES },
    { option: 'W', range: SIZES },
  ],
});

/** A single writer counts the versions of its key itself, so the write of a second client could be lost. */
export function soleSender({ op, key }: Pick<Request, 'op' | 'key'>, { options, workload }: Scenario) {
  if (op !== 'write' || options.singleWriter !== true) return undefined;
  const write = workload.find((one) => one.op === op && one.key === key);
  return write && { client: write.client, option: 'singleWriter' };
}
