/** The stream does not depend on the outsider. */
import { reasonTable, type Scenario, type Tolerance } from '../../toolkit.ts';
import * as strings from '../strings.ts';

export const tolerance: Tolerance = {
  despite: ['no-de-duplication', 'no-retransmission', 'accept-unsigned'],
  reasons: reasonTable((when) => [
    { provided: ({ fault, scenario }) => fault.kind !== 'corrupt' && !mayDeceive(scenario) },
    when().tolerated(({ scenario, process, hit, send }) => {
      const [, receiver = '', outsider] = scenario.processes;
      const isHit = process ? process === outsider : send >= 0 && hit().every(({ from }) => from === outsider);
      return isHit && outsider && strings.isNoPart(outsider, receiver);
    }),
  ]),
};

function mayDeceive({ network, flaws, faults }: Scenario): boolean {
  const refusesForgeries = network.transport === 'authenticated' && !flaws.includes('accept-unsigned');
  return faults.some((one) => one.kind === 'corrupt' && !(refusesForgeries && one.behaviour === 'forge'));
}
