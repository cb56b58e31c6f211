/** The actions and settings beside the figure of the Byzantine generals. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press, Scenario, Setting } from '../toolkit.ts';
import { traitorsIn } from './algorithm/lies.ts';

export const controls = (scenario: Scenario): Controls => ({
  actions: [
    { fault: turnLieutenant, lies: true, title: 'A lieutenant lies', obstacle: isOver },
    { fault: (press) => `crash ${lieutenantOf(press)}`, title: 'Crash a lieutenant' },
  ],
  settings: [
    { count: 'S', title: 'Generals', range: { from: 3, to: 7, step: 1 } },
    traitors(scenario),
    {
      title: 'Messages',
      choices: [false, true].flatMap((signed) =>
        [0, 1, 2].map((m) => ({
          title: `${signed ? 'Signed' : 'Oral'}, tolerates ${m}`,
          options: { signed, traitors: m },
        })),
      ),
    },
  ],
});

/** The commander speaks only at time 0, so its lie is a setting. Lieutenants that lie already are chosen first. */
function traitors(scenario: Scenario): Setting {
  const [commander = '', ...lieutenants] = scenario.processes;
  const lying = traitorsIn(scenario, 0);
  const [one = '', other = one] = lieutenants
    .toReversed()
    .toSorted((a, b) => Number(lying.has(b)) - Number(lying.has(a)));
  const model = { process: 'arbitrary' } as const;
  return {
    title: 'Traitors',
    choices: [
      { title: 'None', liars: {} },
      { title: 'A lieutenant', model, liars: { [one]: 'lie-to-all' } },
      { title: 'The commander', model, liars: { [commander]: 'lie-to-some' } },
      { title: 'Two lieutenants', model, liars: { [one]: 'lie-to-all', [other]: 'lie-to-all' } },
      { title: 'Commander, lieutenant', model, liars: { [commander]: 'lie-to-some', [one]: 'lie-to-all' } },
    ],
  };
}

function turnLieutenant(press: Press): string {
  return `corrupt ${lieutenantOf(press)} behaviour=lie-to-all`;
}

function lieutenantOf(press: Press): string {
  const { scenario } = press;
  return pressedProcess(press, scenario.processes.slice(1).toReversed(), [...traitorsIn(scenario, scenario.duration)]);
}

function isOver({ withRole }: Press): string | undefined {
  return withRole('lieutenant').length === 0
    ? 'The lieutenants have decided. Choose the traitors below instead.'
    : undefined;
}
