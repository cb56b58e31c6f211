/** The actions and settings beside the figure of NTP. */
import { type Controls, MS, type Scenario } from '../toolkit.ts';

export function controls({ processes }: Scenario): Controls {
  // The servers come first.
  const client = processes.at(-1) ?? '';
  return {
    actions: [
      { fault: `skew ${client} by=100ms`, title: 'Set the client 0.1 s ahead' },
      { fault: `delay first Reply to ${client} by=60ms`, title: 'Delay a reply' },
    ],
    settings: [
      { option: 'mode', labels: { step: 'Step: jump', slew: 'Slew: change speed' } },
      { network: 'delay', range: { from: 5 * MS, to: 150 * MS, step: 5 * MS } },
      { clock: 'drift', process: client, title: 'Client’s drift', range: { from: -9000, to: 9000, step: 1000 } },
    ],
  };
}
