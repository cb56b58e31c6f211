/** The actions and settings beside the figure of DNS. */
import type { Controls, Press } from '../../core/sim/define.ts';
import { AUTHORITY } from './algorithm/cast.ts';

export const controls = (): Controls => ({
  actions: [
    { title: 'Look up', request: 'read' },
    { title: 'Change the address', request: changeAddress },
    { title: 'Crash the authority', fault: `crash ${AUTHORITY}` },
  ],
  settings: [
    { option: 'ttl', range: { from: 0, to: 10_000_000, step: 250_000 } },
    { option: 'referralTtl', title: 'Keep referrals', range: { from: 0, to: 60_000_000, step: 1_000_000 } },
  ],
});

/** A new address for the name that the run looks up first. */
function changeAddress({ scenario: { workload } }: Press): string {
  const name = workload[0]?.key ?? 'www';
  const used = workload.map(({ value }) => value);
  let host = 2;
  while (used.includes(`10.0.0.${host}`)) host += 1;
  return `write ${name}=10.0.0.${host}`;
}
