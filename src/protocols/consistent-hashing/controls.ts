/** The actions and settings beside the figure of consistent hashing. */
import type { Controls, Press, ProcessId } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';
import { isController, serversOf } from './algorithm/options.ts';

export const controls = (): Controls => ({
  actions: [{ fault: addOrRemove, title: 'Add or remove a server' }],
  settings: [{ option: 'placement', labels: { ring: 'On the ring', mod: 'Hash mod n' } }, { option: 'virtualNodes' }],
});

/** The selected server, or else a spare that the run does not add by itself, or else the last member. */
function addOrRemove(press: Press): string {
  const { scenario, world, withRole } = press;
  const spares = withRole('spare');
  const isDue = (id: ProcessId) =>
    scenario.faults.some((fault) => fault.kind === 'trigger' && fault.timer === `add${id}` && fault.at >= world.at);
  const members = serversOf(scenario.processes).filter((id) => !spares.includes(id));
  const server = pressedProcess(press, [...spares.filter((id) => !isDue(id)), ...members.toReversed(), ...spares]);
  return `trigger ${scenario.processes.find(isController)} timer=${spares.includes(server) ? 'add' : 'remove'}${server}`;
}
