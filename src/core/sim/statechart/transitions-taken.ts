/** Finds the transitions that an event caused. The kernel does not record them, so this replays the event in XState. */

import type { ProcessState } from '../world.ts';
import { interpret, isChart, scopeOf } from './actor.ts';
import type { Machine, Snapshot } from './machine.ts';
import { activeStates, type ChartTransition, edgeOf } from './statechart.ts';

/** The transitions for the process's last event, in order, including the eventless ones that followed. */
export function transitionsTaken(
  machine: Machine,
  transitions: readonly ChartTransition[],
  { lastEvent, snapshotBefore }: Pick<ProcessState, 'lastEvent' | 'snapshotBefore'>,
): readonly ChartTransition[] {
  if (!isChart(machine) || lastEvent === undefined || snapshotBefore === undefined) return [];
  const taken: ChartTransition[] = [];
  let active = activeStates(machine, snapshotBefore);

  const inspection = scopeOf(machine).scope.system.inspect((inspected) => {
    if (inspected.type !== '@xstate.microstep') return;
    taken.push(
      ...transitions.filter(
        (one) => active.includes(one.from) && inspected._transitions.some((edge) => edge === edgeOf(one)),
      ),
    );
    active = activeStates(machine, inspected.snapshot as Snapshot); // only this machine uses the scope
  });
  interpret(machine, snapshotBefore, lastEvent);
  inspection.unsubscribe();
  return taken;
}
