/** The guided tour of the first run. Each step acts at the playhead. */

import type { ReactNode } from 'react';
import * as strings from '#strings/banner.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { isUnresolved } from '../../../core/sim/staging/written.ts';
import controls from '../../../views/ui/controls.module.css';
import { newAlgorithm } from '../../document/navigation/new-algorithm.ts';
import { now } from '../../document/session/edit-at.ts';
import { playOn } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { add } from '../../player/offers/fault-actions.ts';
import { nextLeader } from '../../player/offers/next-leader.ts';
import styles from './guide.module.css';

interface FirstStep {
  /** The button's label. */
  readonly title: string;
  /** Shown after the button was pressed. */
  readonly after: ReactNode;
  readonly run: () => void;
}

/** How long the first faults last, µs: long enough for an election. */
const FAULT_DURATION = 600_000;

const firstSteps: readonly FirstStep[] = [
  {
    title: strings.crashTheLeader,
    after: strings.theLeaderIsDown,
    run: () => {
      const process = toLeader();
      add({ kind: 'crash', process, at: now(), until: now() + FAULT_DURATION });
      playOn();
    },
  },
  {
    title: strings.cutTheNetworkInTwo,
    after: strings.twoServersAreCutOff,
    run: () => {
      const first = toLeader();
      const { simulation, cursor } = session.getState();
      const others = worldAt(simulation, cursor).processes.filter(({ id, client }) => !client && id !== first);
      // The larger side must be able to elect a leader, so a server that is still down goes to the smaller side.
      const second = (others.find(({ status }) => status !== 'up') ?? others[0])?.id ?? first;
      const rest = others.map(({ id }) => id).filter((id) => id !== second);
      add({ kind: 'partition', at: now(), until: now() + FAULT_DURATION, groups: [[first, second], rest] });
      playOn();
    },
  },
  {
    title: strings.moveTheFault,
    after: (
      <>
        {strings.dragTheBar}{' '}
        <button type="button" className={`${controls.button} ${styles.try}`} onClick={newAlgorithm}>
          {strings.writeYourOwnAlgorithm}
        </button>
      </>
    ),
    run: () => {
      const last = session.getState().simulation.scenario.faults.length - 1;
      session.select({ kind: 'fault', fault: last });
    },
  },
  {
    title: strings.breakARuleOfRaft,
    after: '',
    run: () => {
      location.hash = '#/raft/forget-vote';
    },
  },
];

export interface TourState {
  readonly done: number;
  /** The sentence about the last step. */
  readonly after: ReactNode;
  /** The next button's label; empty: there is none. */
  readonly next: string;
}

/** Does the step with this number. */
export function takeStep(number: number): TourState {
  const step = firstSteps[number];
  step?.run();
  return { done: number + 1, after: step?.after ?? '', next: firstSteps[number + 1]?.title ?? '' };
}

/** The leader at the playhead. If there is none, the playhead moves on to the next leader. */
function toLeader(): ProcessId {
  // A fault at the end of the run would have no effect, so a run that has played to its end goes back.
  const { duration, faults } = session.getState().simulation.scenario;
  if (now() > duration - 2 * FAULT_DURATION)
    session.seek((faults.findLast((fault) => !isUnresolved(fault))?.at ?? 0) + 2 * FAULT_DURATION);
  const { simulation, cursor } = session.getState();
  const leader = nextLeader(simulation, cursor);
  if (leader !== undefined && leader.at > cursor) session.seek(leader.at);
  return leader?.process ?? simulation.scenario.processes[0] ?? '';
}
