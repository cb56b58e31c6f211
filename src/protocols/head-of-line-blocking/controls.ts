/** The actions and settings beside the figure of head-of-line blocking. */
import type { Controls, Press, Scenario, Setting } from '../toolkit.ts';

const VERSIONS = { http1: 'HTTP/1.1', http2: 'HTTP/2', http3: 'HTTP/3' };

export const controls = (scenario: Scenario): Controls => ({
  actions: [
    {
      title: 'Lose a packet',
      fault: (press) => `drop first Data to ${browserOf(press)} resource>0`,
      starts: { request: (press) => `${browserOf(press)} read` },
    },
  ],
  settings: [
    version(scenario),
    { network: 'loss', range: { from: 0, to: 10, step: 1 } },
    { option: 'slowResponse', range: { from: 0, to: 1_000_000, step: 100_000 } },
  ],
});

/** Where several browsers are compared, the others keep their versions. */
function version({ clients: [, process] }: Scenario): Setting {
  return { option: 'version', labels: VERSIONS, ...(process && { process, title: `${process} uses` }) };
}

/** The selected browser, or else the one whose version can be set. */
function browserOf({ scenario: { clients }, selected }: Press): string {
  return clients.find((id) => id === selected) ?? clients[1] ?? clients[0] ?? '';
}
