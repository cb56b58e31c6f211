/** The actions and settings beside the figure of three-phase commit. */
import type { Controls, Scenario } from '../toolkit.ts';
import { crashCoordinator, isCoordinator, lastVote } from '../two-phase-commit/shared.ts';

export function controls(scenario: Scenario): Controls {
  const first = scenario.processes.find((id) => !isCoordinator(id)) ?? '';
  return {
    actions: [
      crashCoordinator,
      {
        title: `Cut off ${first}`,
        starts: { request: 'write' },
        fault: ({ withRole }) =>
          withRole('precommitted').includes(first)
            ? `isolate ${first}`
            : `when "receive PreCommit on ${first}" isolate ${first}`,
      },
    ],
    settings: [
      lastVote(scenario),
      { flaw: 'no-termination', title: 'Survivors take over' },
      { option: 'coordinatorTimeout', title: 'Take over after', range: { from: 20_000, to: 600_000, step: 20_000 } },
    ],
  };
}
