/** The actions and settings beside the figure of quorums. */
import type { Controls } from '../../core/sim/define.ts';

const SIZES = { from: 1, to: 7, step: 1 };

export const controls = (): Controls => ({
  actions: [{ request: 'write' }, { request: 'read' }],
  settings: [
    { count: 'S', title: 'Replicas N', range: { ...SIZES, from: 3 } },
    { option: 'R', range: SIZES },
    { option: 'W', range: SIZES },
  ],
});
