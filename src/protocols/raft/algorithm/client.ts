/** A client of the replicated state machine: it asks the leader, and reads may go to other servers (Raft §8). */

import type { ClientState, OperationInput, ProcessId, RuleChanges } from '../../toolkit.ts';
import { drawWithin, nextServer, present, retryingClient, rulesOver } from '../../toolkit.ts';
import { type Command, type messages, send, step } from './messages.ts';

interface Memory {
  /** The server that answered last, and so is asked first next time; then the one that this try began with. */
  readonly server: ProcessId;
  /** The server that its reads go to where each client has one. */
  readonly pinned: ProcessId;
  /** The index up to which it has seen the state, its own writes included; on stable storage. */
  readonly seen: number;
  readonly rules: RuleChanges;
}
type Client = ClientState<Memory>;

function isFromFollower({ options, current }: Client): boolean {
  return current?.op === 'read' && (options.reads === 'pinned-follower' || options.reads === 'any-follower');
}

/** Which server is asked in this try; reads may go to others than the leader. */
function target(client: Client): ProcessId {
  const { memory, options, servers, seed, id, request, tries } = client;
  if (client.redirectedTo !== null) return client.redirectedTo;
  if (!isFromFollower(client)) return memory.server;
  if (options.reads === 'pinned-follower' || (tries === 1 && client.current?.via)) return memory.pinned;
  const place = drawWithin(seed, `${id}/read/${request}.${tries}`, [0, servers.length - 1]);
  return servers[place] ?? memory.server;
}

const rule = rulesOver(({ rules }: Memory) => rules, {});

export const sendsSeen = rule('sends-seen', {
  says: 'The client says up to which index it has seen the state, its own writes included.',
  source: 'Ongaro’s dissertation §6.4',
  is: 'true',
});

/** A read from any server says what must be in it: what the client has seen, so that time does not run backwards for it. */
function commandOf({ id, request, memory, options }: Client, operation: OperationInput): Command {
  const { op, key, value = null, expected = null, args } = operation;
  const command = { op, key, value, expected, client: id, request };
  if (args !== undefined) return { ...command, servers: Object.values(args).flat().map(String) };
  const session = op === 'read' && options.reads === 'pinned-follower' && sendsSeen(memory);
  return session ? { ...command, after: memory.seen } : command;
}

export const raftClient = retryingClient<Memory, typeof messages>({
  memory: ({ processes, clients, id, stable, rules }) => {
    const own = present(processes[clients.indexOf(id) % processes.length], 'server');
    return { server: own, pinned: own, seen: stable?.seen ?? 0, rules };
  },
  durable: ({ seen }) => ({ seen }),
  via: {
    among: 'all',
    remember: (server, client) => ({ ...client.memory, [isFromFollower(client) ? 'pinned' : 'server']: server }),
  },
  ask: (client, operation) => [send(target(client), 'Request', commandOf(client, operation))],
  // Redirections do not count as tries: a leader that was cut off and a follower that points at it would keep the
  // client between the two for ever.
  retry: ({ memory, options, servers, current }) =>
    current?.op === 'read' && options.reads === 'pinned-follower'
      ? { ...memory, pinned: nextServer(servers, memory.pinned) }
      : { ...memory, server: nextServer(servers, memory.server) },
  replies: {
    Reply: {
      isAnswer: (reply) => reply.done,
      redirects: (reply, { request }) => !reply.done && reply.request === request && (reply.leader ?? false),
      learn: (client, reply, from) => {
        const { memory, request } = client;
        if (!reply.done || reply.request !== request || client.current === null) return memory;
        const server = isFromFollower(client) ? memory.server : from;
        return { ...memory, server, seen: Math.max(memory.seen, reply.index ?? 0) };
      },
      result: (reply) => (reply.done ? reply.result : null),
      tell: (reply, { current }) =>
        reply.done && reply.index !== undefined ? [step('seen', { index: reply.index, op: current?.op ?? '' })] : [],
    },
  },
});
