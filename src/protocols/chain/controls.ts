/** The actions and settings beside the figures of chain replication and of CRAQ. */
import { type Controls, MS, type Press, type ProcessId } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';
import { isController } from './algorithm/configuration.ts';

const SERVERS = { count: 'S', title: 'Servers', range: { from: 2, to: 6, step: 1 } };

export const chainControls = (): Controls => ({
  actions: [{ request: 'write' }, { request: 'read' }, { fault: crash, title: 'Crash a server' }],
  settings: [
    SERVERS,
    { option: 'detectAfter', range: { from: 250 * MS, to: 2000 * MS, step: 50 * MS } },
    { flaw: 'reply-from-head', title: 'Wait for the tail' },
  ],
});

export const craqControls = (): Controls => ({
  actions: [{ request: 'write' }, { request: read, title: 'Read' }, { fault: delay, title: 'Delay writes 0.5 s' }],
  settings: [SERVERS, { flaw: 'serve-dirty', title: 'Ask the tail if dirty' }],
});

/** The selected server, or else one in the middle. */
function crash(press: Press): string {
  return `crash ${serverOf(press, ['middle', 'head'])}`;
}

/** At the selected server, or else at the head, where a key is dirty longest. */
function read(press: Press): string {
  return `read ${press.scenario.workload[0]?.key ?? 'x'} via=${serverOf(press, ['head'])}`;
}

/** The repeated updates are delayed too, so the key stays dirty long enough to be read. */
function delay({ withRole, scenario }: Press): string {
  return `delay Update to ${withRole('tail')[0] ?? scenario.processes.at(-1)} by=500ms for=500ms`;
}

function serverOf(press: Press, roles: readonly string[]): ProcessId {
  return pressedProcess(press, [
    ...roles.flatMap(press.withRole),
    ...press.scenario.processes.filter((id) => !isController(id)),
  ]);
}
