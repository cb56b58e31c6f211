/** The actions and settings beside the figure of the Byzantine generals. */
import type { Controls, Press, Scenario } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';
import { traitorsIn } from './algorithm/lies.ts';

export const controls = ({ processes: [commander] }: Scenario): Controls => ({
  // A traitor has to be one from the start, since each general speaks only once or twice.
  actions: [
    { fault: `@0s corrupt ${commander} behaviour=lie-to-some`, lies: true, title: 'The commander lies' },
    { fault: turnLieutenant, lies: true, title: 'A lieutenant lies' },
  ],
  settings: [
    { count: 'S', title: 'Generals', range: { from: 3, to: 7, step: 1 } },
    { option: 'traitors', title: 'Tolerated m', range: { from: 0, to: 2, step: 1 } },
    { option: 'signed' },
  ],
});

function turnLieutenant(press: Press): string {
  const { scenario } = press;
  const lieutenants = scenario.processes.slice(1).toReversed();
  const traitor = pressedProcess(press, lieutenants, [...traitorsIn(scenario, scenario.duration)]);
  return `@0s corrupt ${traitor} behaviour=lie-to-all`;
}
