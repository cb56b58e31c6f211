/** Who takes part: one coordinator, its databases, and clients. Three-phase commit has the same. */
import { type Cast, present, retryingClient } from '../../toolkit.ts';
import { type messages, send } from './messages.ts';
import { isCoordinator } from './options.ts';

export const names = { T: 'Coordinator', S: 'Database', C: 'Client' };

export const cast: Cast = {
  kindOf: (process) => (isCoordinator(process) ? 'coordinator' : 'participant'),
  named: (count) => ['T1', ...Array.from({ length: count - 1 }, (_, index) => `S${index + 1}`)],
  check: (processes) =>
    processes.filter(isCoordinator).length === 1
      ? undefined
      : 'one process coordinates: one named with a T, such as T1',
};

export const client = retryingClient<undefined, typeof messages>({
  memory: () => undefined,
  ask: ({ servers, request }, { key, value = '' }) => [
    send(present(servers.find(isCoordinator), 'coordinator'), 'Request', { request, key, value }),
  ],
  replies: { Reply: { failed: ({ outcome }) => outcome === 'abort' } },
});
