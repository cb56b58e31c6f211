/** A client produces a record for each `write`. For each `read` it consumes from its offset on. */
import { type ClientState, nextServer, type ProcessId, present, retryingClient } from '../../toolkit.ts';
import { type messages, send } from './messages.ts';
import { brokersOf } from './options.ts';

export type SeenRecord = { readonly offset: number; readonly value: string };

/** How many records a client remembers, for its card. */
const REMEMBERED = 8;

export interface ClientMemory {
  /** The broker that it takes for the leader. */
  readonly leader: ProcessId;
  /** With acks=0: the newest leader epoch that a broker has reported. */
  readonly leaderEpoch: number;
  /** The leader has refused this try for lack of replicas, so the next try goes there too. */
  readonly isRefused: boolean;
  /** The next offset to read. It survives a crash, as a committed offset does. */
  readonly offset: number;
  readonly acked: readonly SeenRecord[];
  readonly read: readonly SeenRecord[];
}

function withLatest(seen: readonly SeenRecord[], offset: number, values: readonly string[]): readonly SeenRecord[] {
  return [...seen, ...values.map((value, index) => ({ offset: offset + index, value }))].slice(-REMEMBERED);
}

function isCurrent({ current, request }: ClientState<ClientMemory>, answer: { readonly request: number }): boolean {
  return current !== null && answer.request === request;
}

export const client = retryingClient<ClientMemory, typeof messages>({
  memory: ({ processes, stable }) => ({
    leader: present(brokersOf(processes)[0], 'broker'),
    leaderEpoch: 0,
    isRefused: false,
    offset: stable?.offset ?? 0,
    acked: [],
    read: [],
  }),
  durable: ({ offset }) => ({ offset }),
  via: {
    among: (_, { processes }) => brokersOf(processes),
    remember: (leader, { memory }) => ({ ...memory, leader, isRefused: false }),
  },
  ask: ({ memory, request, options, servers }, { op, key, value = '' }) => {
    if (op === 'read') return [send(memory.leader, 'ConsumerFetch', { request, fetchOffset: memory.offset })];
    const produce = send(memory.leader, 'Produce', { request, key, value });
    if (options.acks !== '0') return [produce];
    // Kafka's producer refreshes its metadata when a connection closes. The model has no connections, so it always asks.
    return [produce, ...brokersOf(servers).map((broker) => send(broker, 'Metadata', { request }))];
  },
  isOneWay: ({ options }, { op }) => op !== 'read' && options.acks === '0',
  retry: ({ memory, servers }) =>
    memory.isRefused
      ? { ...memory, isRefused: false }
      : { ...memory, leader: nextServer(brokersOf(servers), memory.leader) },
  replies: {
    ProduceResponse: {
      learn: (state, answer, leader) => {
        if (!isCurrent(state, answer)) return state.memory;
        const acked = withLatest(state.memory.acked, answer.offset, [state.current?.value ?? '']);
        return { ...state.memory, leader, isRefused: false, acked };
      },
    },
    ConsumerFetchResponse: {
      learn: (state, answer, leader) => {
        if (!isCurrent(state, answer)) return state.memory;
        const { values, nextOffset } = answer;
        const read = withLatest(state.memory.read, nextOffset - values.length, values);
        return { ...state.memory, leader, isRefused: false, offset: nextOffset, read };
      },
      result: ({ values }) => values.join(' ') || null,
    },
    MetadataResponse: {
      learn: ({ memory }, { leader, leaderEpoch }) =>
        leader !== null && leaderEpoch >= memory.leaderEpoch ? { ...memory, leader, leaderEpoch } : memory,
    },
    // Neither error is final: an earlier try may still be in some broker's log.
    ErrorResponse: {
      isAnswer: () => false,
      learn: (state, answer) =>
        isCurrent(state, answer) && answer.leader !== null
          ? { ...state.memory, leader: answer.leader, isRefused: answer.error === 'NOT_ENOUGH_REPLICAS' }
          : state.memory,
      redirects: (answer, state) =>
        isCurrent(state, answer) && answer.error === 'NOT_LEADER_OR_FOLLOWER' && answer.leader !== null,
    },
  },
});
