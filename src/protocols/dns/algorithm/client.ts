/** A client: it reads names through its resolver, and changes them at the authority. */
import { type ProcessId, present, type RuleChanges, retryingClient } from '../../toolkit.ts';
import { AUTHORITY, isResolver } from './cast.ts';
import { type messages, send } from './messages.ts';
import { repeatsQuery } from './resolver.ts';

export const client = retryingClient<{ readonly resolver: ProcessId; readonly rules: RuleChanges }, typeof messages>({
  memory({ id, processes, clients, rules }) {
    const resolvers = processes.filter(isResolver);
    return { resolver: present(resolvers[clients.indexOf(id) % resolvers.length], 'resolver'), rules };
  },
  via: { among: (op, { processes }) => (op === 'read' ? processes.filter(isResolver) : []) },
  ask({ request, tries, memory }, { op, key: name, value = '', via }) {
    if (tries > 1 && !repeatsQuery(memory)) return [];
    const resolver = via ?? memory.resolver;
    return [
      op === 'read' ? send(resolver, 'Lookup', { request, name }) : send(AUTHORITY, 'Update', { request, name, value }),
    ];
  },
  replies: {
    Result: { result: ({ value }) => value, failed: ({ status }) => status === 'failed' },
    Updated: {},
  },
});
