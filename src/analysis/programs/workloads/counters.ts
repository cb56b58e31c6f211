/** The g-counter and pn-counter workloads. */
import { checkCounter } from '../../../core/check/counter.ts';
import { exchange, INTEGER } from './answers.ts';
import { findingOf, recorded } from './checking.ts';
import { finalRead, READ } from './final-read.ts';
import type { Task, Workload } from './workload.ts';

export const pnCounter: Workload = {
  load: (_, random) => () => (random() < 0.5 ? { f: 'add', value: Math.floor(random() * 10) - 5 } : READ),
  move: ({ f, value }, [answer], memory) =>
    f === 'read'
      ? exchange({ type: f }, answer, memory, ['value', INTEGER])
      : exchange({ type: f, delta: value }, answer, memory),
  finalTask: finalRead,
  check(history) {
    const operations = history.map((one) =>
      recorded(one, one.f === 'read' ? { op: 'read', result: one.result } : { op: 'add', value: String(one.value) }),
    );
    return findingOf(checkCounter(operations, 'eventual', 0));
  },
};

export const gCounter: Workload = {
  ...pnCounter,
  // Maelstrom drops the negative deltas of the same load, which leaves one add for two reads.
  load: (_, random) => (): Task => (random() < 1 / 3 ? { f: 'add', value: Math.floor(random() * 5) } : READ),
};
