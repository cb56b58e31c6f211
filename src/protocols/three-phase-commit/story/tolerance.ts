/** A database can take the place of the coordinator. */
import { say } from '#say';
import type { Tolerance } from '../../toolkit.ts';
import { commitReasons, isCoordinator } from '../../two-phase-commit/shared.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['decide-alone', 'skip-precommit', 'ignore-a-no', 'no-termination'],
  reasons: commitReasons,
  recoveries: ({ scenario, trace }) =>
    stepsIn('take-over', trace).map(({ at, process, detail }) => ({
      at,
      process,
      without: scenario.processes.filter(isCoordinator),
      text: say`The databases need not wait for the coordinator: ${process} takes over transaction ${detail.txn}.`,
    })),
};
