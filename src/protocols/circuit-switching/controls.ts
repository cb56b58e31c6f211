/** The actions and settings beside the figure of circuit switching. */
import { type Controls, type Press, stateIn } from '../toolkit.ts';
import { PHONE, sendersIn } from './algorithm/cast.ts';
import { source } from './algorithm/ends.ts';

export const controls = (): Controls => ({
  actions: [{ title: 'Send a file', fault: (press) => `trigger ${idleSender(press)} timer=next` }],
  settings: [
    { option: 'switching', labels: { packet: 'Packets', circuit: 'Circuits' } },
    { count: 'S', title: 'Senders', range: { from: 1, to: 5, step: 1 } },
    { option: 'burst', range: { from: 2, to: 30, step: 2 } },
  ],
});

/** A sender that is between two files, if there is one. The selected one comes first. */
function idleSender({ scenario, world, selected }: Press): string {
  const senders = sendersIn(scenario.processes).filter((id) => id !== PHONE);
  const idle = senders.filter((id) => {
    const state = stateIn(source, world, id);
    return state !== undefined && state.sent % state.options.burst === 0;
  });
  return idle.find((id) => id === selected) ?? idle[0] ?? senders[0] ?? PHONE;
}
