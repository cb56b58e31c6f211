/** What an exam reads from a run of two-phase commit. */

import type { HeldRun, ProcessId, TakenStep } from '../../toolkit.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { payloadAt, type Resolution } from '../algorithm/messages.ts';
import { participant } from '../algorithm/participant.ts';

export const COORDINATOR = 'T1';
export const PARTICIPANTS = ['S1', 'S2', 'S3'];
export const STATUSES = ['not voted', 'in doubt', 'committed', 'aborted'] as const;
type Status = (typeof STATUSES)[number];

export interface CommitState {
  /** By transaction, then by participant. */
  readonly statuses: readonly (readonly Status[])[];
  readonly inquiries: readonly {
    readonly step: number;
    readonly asked: readonly ProcessId[];
    readonly answer: Resolution | undefined;
  }[];
}

export function readState(run: HeldRun, taken: readonly TakenStep[]): CommitState {
  return {
    statuses: transactionsIn(run).map((txn) => PARTICIPANTS.map((id) => statusOf(run, id, txn))),
    inquiries: taken.flatMap((step, place) =>
      isInquiry(step) ? { step: place + 1, asked: step.to, answer: answerIn(run, taken, place) } : [],
    ),
  };
}

export function transactionsIn(run: HeldRun): readonly number[] {
  return Array.from({ length: run.stateOf(coordinator, COORDINATOR).txn }, (_, place) => place + 1);
}

export function statusOf(run: HeldRun, id: ProcessId, txn: number): Status {
  const { prepared, decided } = run.stateOf(participant, id);
  const outcome = decided.get(String(txn));
  if (outcome !== undefined) return outcome === 'commit' ? 'committed' : 'aborted';
  return prepared?.txn === txn ? 'in doubt' : 'not voted';
}

export function isInquiry({ action }: TakenStep): boolean {
  return action.startsWith('ask');
}

/** The decision that is sent in the step at this place. */
export function answerIn({ trace }: HeldRun, taken: readonly TakenStep[], place: number): Resolution | undefined {
  const end = trace.countAt(taken[place]?.at ?? 0);
  for (let id = trace.countAt(taken[place - 1]?.at ?? 0); id < end; id += 1) {
    const decision = payloadAt('Decision', trace, id);
    if (decision) return decision.outcome;
  }
  return undefined;
}
