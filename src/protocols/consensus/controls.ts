/** The actions and settings beside the figure of Paxos. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press } from '../toolkit.ts';
import { those } from './algorithm/cast.ts';

const COLOURS = ['red', 'blue', 'green', 'gold', 'pink', 'grey'];

export const controls = (): Controls => ({
  actions: [
    { request: propose, title: 'Propose' },
    { fault: crashAcceptor, title: 'Crash an acceptor' },
    {
      fault: 'when "send Accept" crash it',
      title: 'Crash a proposer midway',
      obstacle: allDecided,
      starts: { request: propose },
    },
  ],
  settings: [
    { count: 'A', title: 'Acceptors', range: { from: 3, to: 7, step: 1 } },
    { flaw: 'ignore-accepted', title: 'Adopt accepted values' },
    { network: 'loss', range: { from: 0, to: 50, step: 5 } },
  ],
});

/** Only a proposer without a value starts a ballot, so the request goes to one, if there is one. */
function propose({ scenario: { workload, processes }, selected = '', withRole }: Press): string {
  const proposers = those('proposer', processes);
  const idle = proposers.includes(selected) ? undefined : proposers.find((id) => withRole('idle').includes(id));
  const used = workload.map(({ value }) => value);
  const value = COLOURS.find((colour) => !used.includes(colour)) ?? used.length;
  return `write ${workload[0]?.key ?? 'x'}=${value}${idle ? ` via=${idle}` : ''}`;
}

function crashAcceptor(press: Press): string {
  return `crash ${pressedProcess(press, those('acceptor', press.scenario.processes))}`;
}

function allDecided({ scenario, withRole }: Press): string | undefined {
  const isOver = those('proposer', scenario.processes).every((id) => withRole('decided').includes(id));
  return isOver
    ? 'All proposers know the chosen value, so none proposes again. Start again, and press earlier.'
    : undefined;
}
