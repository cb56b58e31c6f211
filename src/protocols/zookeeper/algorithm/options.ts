/** What a scenario can choose: options and operations. */
import { defineOptions, MS, type OptionsOf, type OwnOperation, type ProcessInput } from '../../toolkit.ts';

export const PAPER = 'Hunt, Konar, Junqueira, Reed 2010';

export const options = defineOptions({
  sessionTimeout: {
    title: 'Session timeout',
    hint: 'The leader ends a session after this much silence. A client sends a heartbeat after a third of it, and changes server after two thirds.',
    fallback: 900 * MS,
    min: 100 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  holdTime: {
    title: 'Hold time',
    hint: 'How long a client works with the lock before it releases it. It first finishes the operations asked for in that time.',
    fallback: 600 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  watch: {
    title: 'Watched node',
    hint: 'Which node a waiting client watches: the one just before its own, or the lowest.',
    fallback: 'previous',
    choices: ['previous', 'lowest'],
  },
  server: {
    title: 'First server',
    hint: 'The number of the server that a client connects to first.',
    kind: 'integer',
    fallback: 1,
    min: 1,
    max: 7,
    ceiling: { of: (processes) => processes.length, because: 'there are no more servers' },
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  electionTimeout: {
    title: 'Election timeout',
    hint: 'How long a follower serves clients without hearing from its leader. Then it looks for a new one.',
    fallback: [200 * MS, 350 * MS],
    min: 100 * MS,
    perProcess: true,
  },
});

export const ownOperations: readonly OwnOperation[] = [
  {
    op: 'lock',
    takes: {},
    example: 'lock',
    hint: 'Waits for the lock, holds it for the hold time, and releases it. The holder can read, write and sync.',
  },
  { op: 'sync', takes: {}, example: 'sync', hint: 'Waits until the client’s server has caught up with the leader.' },
];

export type Input<Stable = unknown> = ProcessInput<OptionsOf<typeof options>, Stable>;
/** What each process keeps of its input. */
export type Settings = Pick<Input, 'id' | 'options' | 'rules'>;
