/** The one session of the page, and how components read it. */
import { useStore } from 'zustand';
import { raft } from '../../protocols/raft/index.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { playheadOf } from '../../store/playhead.ts';
import { createSessionLater, type Session } from '../../store/session.ts';
import { type OpenedRun, openGalleryRun } from './gallery-runs.ts';
import { stillsOf } from './stills.ts';

/** What a newcomer sees: the first run of Raft. */
export function firstRun(): OpenedRun {
  const first = openGalleryRun(raft.id, raft.gallery[0]?.path ?? '');
  if (first === undefined) throw new Error('Lightcone bug: the gallery is empty');
  return first;
}

export const session = createSessionLater(firstRun);

export function useSession<Value>(select: (state: Session) => Value): Value {
  return useStore(session, select);
}

/** For what moves with every frame. */
export const playhead = playheadOf(session);

/** The same where the run is looked at, which is no further than it is known. */
export const knownPlayhead = playheadOf(session, ({ simulation }) => Math.max(simulation.reached, 0));

const still = stillsOf(session);

/** The run as it is drawn: while it plays or grows, in steps that leave time for everything else. */
export function useSimulation(): Simulation {
  return useSession((state) => still(state).simulation);
}

/** The playhead as words, numbers and drawings follow it, in the same steps. 0 where `moving` is false. */
export function useCursor(moving = true): number {
  return useSession((state) => (moving ? still(state).cursor : 0));
}
