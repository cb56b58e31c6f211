/** The actions and settings beside the figures of chain replication and of CRAQ. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press, type ProcessId } from '../toolkit.ts';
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
  actions: [
    { request: 'write' },
    { request: read, title: 'Read' },
    { request: 'write', meets: cutLastLink, title: 'Cut the last link, write' },
  ],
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

/** The write stays dirty until the link is healed. The head can still ask the tail. */
function cutLastLink({ withRole, scenario }: Press): string {
  const servers = scenario.processes.filter((id) => !isController(id));
  const tail = withRole('tail')[0] ?? servers.at(-1);
  const others = servers.filter((id) => id !== tail);
  const chain = ['head', 'middle'].flatMap(withRole);
  return `cut ${others.findLast((id) => chain.includes(id)) ?? others.at(-1)}-${tail}`;
}

function serverOf(press: Press, roles: readonly string[]): ProcessId {
  return pressedProcess(press, [
    ...roles.flatMap(press.withRole),
    ...press.scenario.processes.filter((id) => !isController(id)),
  ]);
}
