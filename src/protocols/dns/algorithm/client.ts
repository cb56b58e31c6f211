/** A client: it reads names through its resolver, and changes them at the authority. */
import { present } from '../../../core/base/assert.ts';
import { type ProcessId, retryingClient } from '../../../core/sim/define.ts';
import { AUTHORITY, isResolver } from './cast.ts';
import { type messages, send } from './messages.ts';

export const client = retryingClient<{ readonly resolver: ProcessId }, typeof messages>({
  memory({ id, processes, clients }) {
    const resolvers = processes.filter(isResolver);
    return { resolver: present(resolvers[clients.indexOf(id) % resolvers.length], 'resolver') };
  },
  ask({ request, tries, flaws, memory: { resolver } }, { op, key: name, value = '' }) {
    if (tries > 1 && flaws.includes('ask-once')) return [];
    return [
      op === 'read' ? send(resolver, 'Lookup', { request, name }) : send(AUTHORITY, 'Update', { request, name, value }),
    ];
  },
  replies: {
    Result: { result: ({ value }) => value, failed: ({ status }) => status === 'failed' },
    Updated: {},
  },
});
