/** A client writes to the server that it believes is the primary. It reads there too, or from a backup of its own. */
import { type ClientState, nextServer, type ProcessId, retryingClient } from '../../toolkit.ts';
import { type messages, send, step } from './messages.ts';
import { serversOf } from './options.ts';

interface Memory {
  readonly primary: ProcessId;
  readonly backup: ProcessId;
  /** The highest index that it has written or read. On stable storage. */
  readonly seen: number;
}

function asksBackup({ current, options }: ClientState<Memory>): boolean {
  return current?.op === 'read' && options.reads !== 'primary';
}

export const client = retryingClient<Memory, typeof messages>({
  memory: ({ processes, clients, id, stable }) => {
    const [primary = '', ...backups] = serversOf(processes);
    return { primary, backup: backups[clients.indexOf(id) % backups.length] ?? primary, seen: stable?.seen ?? 0 };
  },
  durable: ({ seen }) => ({ seen }),
  via: {
    among: (_, { processes }) => serversOf(processes),
    remember: (server, state) => ({ ...state.memory, [asksBackup(state) ? 'backup' : 'primary']: server }),
  },
  ask: (state, { op, key, value = '' }) => {
    const { id, request, memory, options, redirectedTo } = state;
    const to = redirectedTo ?? (asksBackup(state) ? memory.backup : memory.primary);
    if (op === 'write') return [send(to, 'Write', { client: id, request, key, value })];
    const hasSession = options.reads === 'session' || options.reads === 'sync';
    return [send(to, 'Read', { client: id, request, key, after: hasSession ? memory.seen : 0 })];
  },
  retry: (state) => {
    const which = asksBackup(state) ? 'backup' : 'primary';
    return { ...state.memory, [which]: nextServer(serversOf(state.servers), state.memory[which]) };
  },
  replies: {
    Reply: {
      learn: (state, { request, index }, from) => {
        const { memory } = state;
        if (request !== state.request || state.current === null) return memory;
        return { ...memory, primary: asksBackup(state) ? memory.primary : from, seen: Math.max(memory.seen, index) };
      },
      result: ({ op, value }) => (op === 'read' ? value : null),
      tell: (answer) => [step('seen', answer)],
    },
    Redirect: {
      isAnswer: () => false,
      redirects: ({ request, primary }, state) => request === state.request && primary,
    },
    // No definite failure: an earlier try of the same write may have been taken.
    Refused: { isAnswer: () => false },
  },
});
