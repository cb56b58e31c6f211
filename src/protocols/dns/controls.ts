/** The actions and settings beside the figure of DNS. */
import type { Controls, Press, Scenario } from '../toolkit.ts';
import { AUTHORITY } from './algorithm/cast.ts';

export const controls = (scenario: Scenario): Controls => ({
  actions: [
    { title: `Look up ${nameIn(scenario)}`, request: `read ${nameIn(scenario)}` },
    { title: 'Change the address', request: changeAddress },
    { title: 'Crash the authority', fault: `crash ${AUTHORITY}` },
  ],
  settings: [
    { option: 'ttl', range: { from: 0, to: 10_000_000, step: 250_000 } },
    { option: 'referralTtl', title: 'Keep referrals', range: { from: 0, to: 60_000_000, step: 1_000_000 } },
  ],
});

/** The name that the run looks up first. */
function nameIn({ workload }: Scenario): string {
  return workload[0]?.key ?? 'www';
}

function changeAddress({ scenario }: Press): string {
  const name = nameIn(scenario);
  const used = scenario.workload.map(({ value }) => value);
  let host = 2;
  while (used.includes(`10.0.0.${host}`)) host += 1;
  return `write ${name}=10.0.0.${host}`;
}
