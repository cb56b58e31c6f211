/** The actions and settings beside the figure of Paxos. */
import type { Controls, Press } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';
import { those } from './algorithm/cast.ts';

const COLOURS = ['red', 'blue', 'green', 'gold', 'pink', 'grey'];

export const controls = (): Controls => ({
  actions: [
    { request: propose, title: 'Propose' },
    { fault: crashAcceptor, title: 'Crash an acceptor' },
    { fault: 'when "send Accept" crash it', title: 'Crash a proposer midway' },
  ],
  settings: [
    { count: 'A', title: 'Acceptors', range: { from: 3, to: 7, step: 1 } },
    { flaw: 'ignore-accepted', title: 'Adopt accepted values' },
    { network: 'loss', range: { from: 0, to: 50, step: 5 } },
  ],
});

function propose({ scenario: { workload } }: Press): string {
  const used = workload.map(({ value }) => value);
  return `write ${workload[0]?.key ?? 'x'}=${COLOURS.find((colour) => !used.includes(colour)) ?? used.length}`;
}

/** Once all proposers have decided, no acceptor is needed, so the crash then comes at the first ballot. */
function crashAcceptor(press: Press): string {
  const { processes } = press.scenario;
  const crash = `crash ${pressedProcess(press, those('acceptor', processes))}`;
  const isOver = those('proposer', processes).every((id) => press.withRole('decided').includes(id));
  return isOver ? `when "send Prepare" ${crash}` : crash;
}
