/** The actions and settings beside the figure of Nakamoto consensus. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press, type ProcessId, type Scenario, type Setting } from '../toolkit.ts';
import { isMiner, SHOP } from './algorithm/cast.ts';

const SHARES = [10, 30, 45, 60];
const FIND = { fault: (press: Press) => `trigger ${minerOf(press)} timer=mine`, title: 'Find a block' };
const CUT_OFF = { fault: (press: Press) => `isolate ${minerOf(press)}`, title: 'Cut off a miner' };
const INTERVAL = { option: 'blockInterval', range: { from: 200 * MS, to: 2000 * MS, step: 100 * MS } };

/** A coin can be spent twice only in a run with a shop. */
export function controls({ processes }: Scenario): Controls {
  if (!processes.includes(SHOP))
    return {
      actions: [FIND, CUT_OFF],
      settings: [INTERVAL, { network: 'delay', range: { from: 20 * MS, to: 1000 * MS, step: 20 * MS } }],
    };
  return {
    actions: [
      FIND,
      CUT_OFF,
      { fault: (press) => `trigger ${minerOf(press)} timer=attack`, title: 'Pay, and mine in secret' },
    ],
    settings: [
      { option: 'confirmations', range: { from: 0, to: 6, step: 1 } },
      ...shareOf(processes.filter(isMiner)),
      INTERVAL,
    ],
  };
}

function minerOf(press: Press): ProcessId {
  return pressedProcess(press, press.scenario.processes.filter(isMiner));
}

/** The first miner's, whom the actions take unless another is selected. */
function shareOf(miners: readonly ProcessId[]): readonly Setting[] {
  if (miners.length < 2) return [];
  const choices = SHARES.map((share) => ({
    title: `${share} %`,
    options: { shares: miners.length === 2 ? `${share},${100 - share}` : String(share) },
  }));
  return [{ title: `${miners[0]}’s power`, choices: [...choices, { title: 'Equal', options: { shares: 'equal' } }] }];
}
