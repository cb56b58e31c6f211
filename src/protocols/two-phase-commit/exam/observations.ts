/** Some events of one transaction. The coordinator's decision is never among them, and must be inferred. */

import { type HeldRun, type ProcessId, type TakenStep, unreachable } from '../../toolkit.ts';
import { type Resolution, stepsIn } from '../algorithm/messages.ts';
import { answerIn, COORDINATOR, isInquiry } from './state.ts';

export interface Observation {
  /** `doubt` is an inquiry that brings no decision. */
  readonly kind: 'yes' | 'doubt' | 'restart' | Resolution;
  readonly by: ProcessId;
  readonly asked?: ProcessId | undefined;
}

/** Leaves out the votes of the first step, which later events often imply. */
export function observationsIn(run: HeldRun, taken: readonly TakenStep[]): readonly Observation[] {
  const votes = stepsIn('vote', run.trace).filter(({ detail }) => detail.yes);
  const decisions = stepsIn('decide', run.trace).filter(({ process }) => process !== COORDINATOR);
  return taken.flatMap((step, place): readonly Observation[] => {
    const { action, by, to } = step;
    if (isInquiry(step)) return [{ kind: answerIn(run, taken, place) ?? 'doubt', by, asked: to[0] }];
    if (action.startsWith('restart')) return [{ kind: 'restart', by }];
    const isInStep = ({ at }: Pick<TakenStep, 'at'>) => at > (taken[place - 1] ?? step).at && at <= step.at;
    return [
      ...votes.filter(isInStep).map(({ process }): Observation => ({ kind: 'yes', by: process })),
      ...decisions.filter(isInStep).map(({ process, detail }) => ({ kind: detail.outcome, by: process })),
    ];
  });
}

export function observationText({ kind, by, asked }: Observation): string {
  switch (kind) {
    case 'yes':
      return `${by} votes yes`;
    case 'restart':
      return `${by} crashes and restarts`;
    case 'doubt':
      return `${by} asks ${asked}: ${asked === COORDINATOR ? 'still collecting votes' : 'in doubt too'}`;
    case 'commit':
    case 'abort':
      return asked ? `${by} asks ${asked}: ${kind}` : `${by} ${kind}s`;
    default:
      return unreachable(kind);
  }
}
