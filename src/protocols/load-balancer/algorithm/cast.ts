/** One client, one balancer, and the servers behind it. */
import type { Cast, ProcessId, Scenario } from '../../toolkit.ts';

export const CLIENT = 'U1';
export const BALANCER = 'B1';

export const names = { [CLIENT]: 'Client', [BALANCER]: 'Balancer', S: 'Server' };

export const cast: Cast = {
  kindOf: (process) => (process === CLIENT ? 'sender' : process === BALANCER ? 'balancer' : 'server'),
  named: (count) => [CLIENT, BALANCER, ...Array.from({ length: count - 2 }, (_, index) => `S${index + 1}`)],
  check: (processes) =>
    processes.includes(CLIENT) && processes.includes(BALANCER)
      ? undefined
      : `the processes must include the client ${CLIENT} and the balancer ${BALANCER}`,
};

export function serversOf({ processes }: Pick<Scenario, 'processes'>): readonly ProcessId[] {
  return processes.filter((id) => id !== CLIENT && id !== BALANCER);
}
