/** The actions and settings beside the figure of links. */
import type { Controls, Scenario } from '../toolkit.ts';
import * as strings from './strings.ts';

const PERCENT = { from: 0, to: 60, step: 5 };

export const controls = ({ processes: [sender, receiver, outsider] }: Scenario): Controls => ({
  actions: [
    { fault: `cut ${sender}-${receiver} for=200ms`, title: strings.cutTheLink },
    ...(outsider === undefined
      ? []
      : [{ fault: `corrupt ${outsider} behaviour=forge for=200ms`, lies: true, title: strings.forgeItems } as const]),
  ],
  settings: [
    {
      title: strings.kindOfLink,
      choices: [
        { title: strings.fairLossLink, network: { transport: 'datagram' } },
        { title: strings.reliableLink, network: { transport: 'reliable' } },
        { title: strings.authenticatedLink, network: { transport: 'authenticated' } },
      ],
    },
    { network: 'loss', range: PERCENT },
    { network: 'duplicate', range: PERCENT },
  ],
});
