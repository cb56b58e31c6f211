/** Statecharts for how faults change the status of a process or a link. */

import { chart } from '../define/chart.ts';
import { start, transition } from '../statechart/actor.ts';
import type { Machine, Reaction, Snapshot } from '../statechart/machine.ts';

interface ActiveFaults {
  /** Indices of the active faults. If pauses, crashes or cuts overlap, the status lasts until the last one ends. */
  readonly holders: readonly number[];
}
interface FaultEvent {
  /** `recover` ends one crash fault. `restart` restarts the process even if other crash faults are active. */
  readonly type: 'pause' | 'resume' | 'crash' | 'recover' | 'restart' | 'cut' | 'heal';
  readonly by: number;
}

const faultChart = chart<ActiveFaults, FaultEvent>(() => ({ holders: [] }));
const heldBy = (holders: readonly number[]): Reaction<ActiveFaults> => [{ holders }, []];

const rules = {
  actions: {
    holdAlone: (_: ActiveFaults, { by }: FaultEvent) => heldBy([by]),
    hold: ({ holders }: ActiveFaults, { by }: FaultEvent) => heldBy([...holders, by]),
    release: ({ holders }: ActiveFaults, { by }: FaultEvent) => heldBy(holders.filter((holder) => holder !== by)),
    forget: () => heldBy([]),
  },
  guards: {
    lastHolder: ({ holders }: ActiveFaults, { by }: FaultEvent) =>
      holders.length > 0 && holders.every((holder) => holder === by),
  },
};

const processLifecycle: Machine = faultChart({
  id: 'process',
  ...rules,
  initial: 'up',
  states: {
    up: {
      on: { pause: { target: 'paused', actions: 'hold' }, crash: { target: 'crashed', actions: 'holdAlone' } },
    },
    paused: {
      on: {
        pause: { actions: 'hold' },
        resume: [{ guard: 'lastHolder', target: 'up', actions: 'release' }, { actions: 'release' }],
        // A crash also ends the pause.
        crash: { target: 'crashed', actions: 'holdAlone' },
      },
    },
    crashed: {
      on: {
        crash: { actions: 'hold' },
        recover: [{ guard: 'lastHolder', target: 'up', actions: 'release' }, { actions: 'release' }],
        restart: { target: 'up', actions: 'forget' },
      },
    },
  },
});

const linkLifecycle: Machine = faultChart({
  id: 'link',
  ...rules,
  initial: 'open',
  states: {
    open: { on: { cut: { target: 'cut', actions: 'hold' } } },
    cut: {
      on: {
        cut: { actions: 'hold' },
        heal: [{ guard: 'lastHolder', target: 'open', actions: 'release' }, { actions: 'release' }],
      },
    },
  },
});

export const NEW_PROCESS: Snapshot = start(processLifecycle, {})[0];
export const NEW_LINK: Snapshot = start(linkLifecycle, {})[0];

/** The status of a process or link after fault number `by` applies `type` to it. */
export function applyFaultEvent(snapshot: Snapshot, type: FaultEvent['type'], by: number): Snapshot {
  const machine = snapshot.machine === NEW_LINK.machine ? linkLifecycle : processLifecycle;
  return transition(machine, snapshot, { type, by })[0];
}
