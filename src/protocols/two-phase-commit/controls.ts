/** The actions and settings beside the figure of two-phase commit. */
import { type ControlAction, type Controls, ordinal, type Scenario, type Setting, withStatus } from '../toolkit.ts';
import { isCoordinator } from './algorithm/options.ts';

const WRITE = { request: 'write' };

export const controls = (scenario: Scenario): Controls => ({
  actions: [WRITE, crashCoordinator, { title: 'Lose a decision', fault: 'drop first Decision', starts: WRITE }],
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

/** During a transaction it crashes at once. Otherwise it does when the next one's last vote is sent, but has not arrived. */
export const crashCoordinator: ControlAction = {
  title: 'Crash the coordinator',
  starts: WRITE,
  fault({ scenario: { processes }, world, withRole }) {
    const crash = `crash ${processes.find(isCoordinator)}`;
    const voters = withStatus(world, 'up', processes).filter((id) => !isCoordinator(id)).length;
    const isUnderWay = ['collecting', 'in doubt', 'precommitted'].some((role) => withRole(role).length > 0);
    return isUnderWay || voters === 0 ? crash : `when "${ordinal(voters)} send Vote" ${crash}`;
  },
};

export function lastVote({ processes }: Scenario): Setting {
  const process = processes.findLast((id) => !isCoordinator(id)) ?? '';
  return { option: 'vote', process, title: `${process} votes`, labels: { yes: 'Yes', no: 'No' } };
}
