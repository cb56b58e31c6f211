/** The steps of a register: whom a query reaches, and whom a write reaches. Answers come back at once. */

import { type ExamAction, type HeldRun, listOf, type ProcessId, type Waiting } from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import type { Request } from '../algorithm/messages.ts';
import { KEY, sizeOf } from './register.ts';

const VALUES = 'abcdefghijklmnopqrstuvwxyz';

export function begunCount({ scenario }: HeldRun, op: 'read' | 'write'): number {
  return scenario.workload.filter((one) => one.op === op).length;
}

export function isIdle(run: HeldRun, id: ProcessId): boolean {
  return run.stateOf(client, id).round === null;
}

export function beginAction(run: HeldRun, by: ProcessId, op: 'read' | 'write'): ExamAction {
  const value = VALUES.charAt(begunCount(run, 'write'));
  const title = `${by} begins to ${op === 'write' ? `write ${value}` : op}`;
  return {
    id: `${op} ${by}`,
    title,
    by,
    among: run.scenario.processes,
    counts: [sizeOf(run.scenario, 'R')],
    play(to) {
      run.ask({ client: by, op, key: KEY, ...(op === 'write' && { value }) });
      exchange(run, messagesOf(run, 'Read', by), to);
      return `${title}, and queries ${listOf(to) || 'nobody yet'}.`;
    },
  };
}

/** The rest of a query that lacks answers. */
export function queryArrivals(run: HeldRun, by: ProcessId): readonly ExamAction[] {
  if (run.stateOf(client, by).round?.entry !== null) return [];
  return arrivals(run, by, `query ${by}`, `${by}’s query`, messagesOf(run, 'Read', by));
}

/** The write or write-back of the client's operation with this number, by default its latest. */
export function writeArrivals(
  run: HeldRun,
  by: ProcessId,
  request = run.stateOf(client, by).request,
): readonly ExamAction[] {
  const { workload } = run.scenario;
  const operation = workload.filter((one) => one.client === by)[request - 1];
  if (operation === undefined) return [];
  const number = workload.indexOf(operation) + 1;
  const waiting = messagesOf(run, 'Write', by, request);
  return operation.op === 'write'
    ? arrivals(run, by, `store ${operation.value}`, `The write of ${operation.value}`, waiting)
    : arrivals(run, by, `write back ${number}`, `${by}’s write-back in operation ${number}`, waiting);
}

function arrivals(run: HeldRun, by: ProcessId, id: string, subject: string, waiting: Waiting): readonly ExamAction[] {
  const among = run.waiting(waiting).map(({ to }) => to);
  const play = (to: readonly ProcessId[]) => {
    exchange(run, waiting, to);
    return `${subject} reaches ${listOf(to) || 'nobody'}.`;
  };
  return among.length === 0 ? [] : [{ id, title: `${subject} arrives`, by, among, counts: [1], play }];
}

function messagesOf(run: HeldRun, type: string, from: ProcessId, request = run.stateOf(client, from).request): Waiting {
  return { type, from, where: (payload: Request) => payload.request === request };
}

function exchange(run: HeldRun, waiting: Waiting, replicas: readonly ProcessId[]): void {
  for (const to of replicas) run.deliver({ ...waiting, to });
  run.deliverAll({ type: ['Value', 'Ack'] });
}
