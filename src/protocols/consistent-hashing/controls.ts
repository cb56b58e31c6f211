/** The actions and settings beside the figure of consistent hashing. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press, ProcessId } from '../toolkit.ts';
import { isController, serversOf } from './algorithm/options.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: add, title: 'Add a server', obstacle: noSpare },
    { fault: remove, title: 'Remove a server' },
  ],
  settings: [{ option: 'placement', labels: { ring: 'On the ring', mod: 'Hash mod n' } }, { option: 'virtualNodes' }],
});

/** The selected spare, or else the first. */
function add(press: Press): string {
  return change(press, 'add', press.withRole('spare'));
}

function noSpare({ withRole }: Press): string | undefined {
  return withRole('spare').length === 0 ? 'No spare server is left. Remove one first.' : undefined;
}

/** The selected member, or else the last. */
function remove(press: Press): string {
  const spares = press.withRole('spare');
  const members = serversOf(press.scenario.processes).filter((id) => !spares.includes(id));
  return change(press, 'remove', members.toReversed());
}

/** It prefers a server for which the run does not do the same later. */
function change(press: Press, verb: 'add' | 'remove', among: readonly ProcessId[]): string {
  const { scenario, world } = press;
  const due = among.filter((id) =>
    scenario.faults.some((fault) => fault.kind === 'trigger' && fault.timer === verb + id && fault.at >= world.at),
  );
  return `trigger ${scenario.processes.find(isController)} timer=${verb}${pressedProcess(press, among, due)}`;
}
