/** The actions and settings beside the figure of two-phase commit. */
import { ordinal } from '../../core/base/words.ts';
import type { ControlAction, Controls, Press, Scenario, Setting } from '../../core/sim/define.ts';
import { isCoordinator } from './algorithm/options.ts';

export const controls = (scenario: Scenario): Controls => ({
  actions: [{ request: 'write' }, crashAfterVotes, { title: 'Lose a decision', fault: 'drop first Decision' }],
  settings: [
    lastVote(scenario),
    {
      option: 'termination',
      title: 'In doubt, ask',
      labels: { coordinator: 'The coordinator', cooperative: 'Everybody' },
    },
    { flaw: 'guess-when-in-doubt', title: 'Wait while in doubt' },
  ],
});

/** The last vote has been sent, but has not arrived. */
export const crashAfterVotes: ControlAction = {
  title: 'Crash the coordinator',
  fault(press) {
    const { processes } = press.scenario;
    const allVoted = `${ordinal(processes.length - 1)} send Vote txn=${transactionAt(press)}`;
    return `when "${allVoted}" crash ${processes.find(isCoordinator)}`;
  },
};

export function lastVote({ processes }: Scenario): Setting {
  const process = processes.findLast((id) => !isCoordinator(id)) ?? '';
  return { option: 'vote', process, title: `${process} votes`, labels: { yes: 'Yes', no: 'No' } };
}

/** The number of the latest transaction that was requested, or else of the first. */
export function transactionAt({ scenario, world }: Press): number {
  const counts = scenario.workload.map(({ when }) =>
    'at' in when
      ? Number(when.at <= world.at)
      : Math.max(Math.floor((Math.min(world.at, when.until) - when.from) / when.every) + 1, 0),
  );
  return counts.reduce((sum, count) => sum + count, 0) || 1;
}
