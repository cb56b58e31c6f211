/** The actions and settings beside the figure of three-phase commit. */
import type { Controls, Scenario } from '../../core/sim/define.ts';
import { crashAfterVotes, isCoordinator, lastVote, transactionAt } from '../two-phase-commit/shared.ts';

export function controls(scenario: Scenario): Controls {
  const first = scenario.processes.find((id) => !isCoordinator(id));
  return {
    actions: [
      crashAfterVotes,
      {
        title: `Cut off ${first}`,
        fault: (press) => `when "receive PreCommit on ${first} txn=${transactionAt(press)}" isolate ${first}`,
      },
    ],
    settings: [
      lastVote(scenario),
      { flaw: 'no-termination', title: 'Survivors take over' },
      { option: 'coordinatorTimeout', title: 'Take over after', range: { from: 20_000, to: 600_000, step: 20_000 } },
    ],
  };
}
