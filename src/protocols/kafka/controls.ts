/** The actions and settings beside the figure of Kafka. */
import type { Controls, Press } from '../../core/sim/define.ts';
import { isController } from './algorithm/options.ts';

export const controls = (): Controls => ({
  actions: [
    { request: 'write', title: 'Produce' },
    { fault: 'crash leader', title: 'Crash the leader' },
    { fault: cutOffFollowers, title: 'Cut off the followers 1 s' },
  ],
  settings: [
    { option: 'acks', title: 'acks', labels: { 0: '0: nobody', 1: '1: the leader', all: 'all: those in sync' } },
    { option: 'min.insync.replicas', range: { from: 1, to: 3, step: 1 } },
  ],
});

/** The controller still reaches all brokers, so the leader stays, and its in-sync set shrinks. */
function cutOffFollowers({ scenario, withRole }: Press): string {
  const brokers = scenario.processes.filter((id) => !isController(id));
  const [leader] = withRole('leader');
  const others = leader ? brokers.filter((id) => id !== leader) : [];
  return `partition leader/${others.join(',') || 'follower'} for=1s`;
}
