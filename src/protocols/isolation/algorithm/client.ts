/** A client sends the statements of its workload one at a time, and remembers what its transaction read and wrote. */
import { type ClientState, type OperationInput, type ProcessState, retryingClient } from '../../toolkit.ts';
import { type Item, type messages, type Reply, type Statement, send } from './messages.ts';

interface Memory {
  readonly connection: number;
  /** The latest request that was answered, or made before the last restart. */
  readonly settled: number;
  readonly latest: Reply | null;
  readonly reads: readonly Item[];
  readonly writes: readonly Item[];
}

/** Of a transaction's reads and of its writes, so many are remembered. */
const REMEMBERED = 8;

export const client = retryingClient<Memory, typeof messages>({
  memory: ({ incarnation, stable }) => ({
    connection: incarnation,
    settled: stable?.request ?? 0,
    latest: null,
    reads: [],
    writes: [],
  }),
  ask: ({ own, request, memory: { connection, settled } }, operation) => [
    send(own, 'Statement', {
      request,
      connection,
      statement: statementOf(operation),
      ...(settled < request - 1 ? { gaveUp: true } : {}),
    }),
  ],
  replies: {
    Result: {
      learn,
      result: ({ item, rows }, { current }) =>
        rows?.map(({ key, value }) => (value === null ? key : `${key}=${value}`)) ??
        (['read', 'add'].includes(current?.op ?? '') ? (item?.value ?? null) : null),
      failed: ({ status, reason }) => status === 'aborted' && reason !== 'requested',
    },
  },
});

export function clientState({ snapshot }: ProcessState): ClientState<Memory> {
  return snapshot.context as ClientState<Memory>; // every client runs the machine above
}

export function statementOf(operation: OperationInput): Statement {
  const { key, value = '', args = {} } = operation;
  const op: string = operation.op;
  if (op === 'begin' || op === 'commit' || op === 'abort') return { op };
  if (op === 'rollback') return { op: 'abort' };
  if (op === 'select' || op === 'update' || op === 'delete') return { op, ...args };
  if (op === 'insert') return { op, key: String(args.key), value: String(args.value) };
  if (op === 'require') return { op, key: String(args.key), value: String(args.is) };
  if (op === 'add') return { op, key: String(args.key), amount: Number(args.amount) };
  return op === 'write' ? { op, key, value } : { op: 'read', key };
}

export function learn({ memory, request, current }: ClientState<Memory>, reply: Reply): Memory {
  if (current === null || reply.request !== request) return memory;
  const known = reply.txn === memory.latest?.txn ? memory : { ...memory, reads: [], writes: [] };
  const rows = reply.rows ?? (reply.item === undefined ? [] : [reply.item]);
  const list = ['read', 'require', 'select'].includes(current.op) ? 'reads' : 'writes';
  return { ...known, settled: request, latest: reply, [list]: [...known[list], ...rows].slice(-REMEMBERED) };
}
