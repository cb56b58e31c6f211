/** What each transaction of a run reads and writes, whatever its timing. */
import type { ProcessId, Trace } from '../../toolkit.ts';
import { statementOf } from '../algorithm/client.ts';
import type { DataStatement } from '../algorithm/messages.ts';

/** A query has no key, and may touch any row. */
interface Access {
  readonly isWrite: boolean;
  readonly key: string | undefined;
}

export interface Plan {
  readonly client: ProcessId;
  readonly accesses: Access[];
  commits: boolean;
  /** The places of its first and its last repetition, in the order in which transactions begin. */
  readonly first: number;
  readonly last: number;
}

/** Each plan is compared with all others, so only the first ones count. */
const MAX_PLANS = 40;

/** A client's equal transactions count as one. */
export function plansIn(trace: Trace): readonly Plan[] {
  const distinct = new Map<string, Plan>();
  for (const plan of allPlansIn(trace)) {
    const name = JSON.stringify([plan.client, plan.commits, plan.accesses]);
    distinct.set(name, { ...plan, first: distinct.get(name)?.first ?? plan.first });
  }
  return [...distinct.values()].slice(0, MAX_PLANS);
}

function allPlansIn({ operations }: Trace): readonly Plan[] {
  const plans: Plan[] = [];
  const open = new Map<ProcessId, Plan>();
  for (const operation of operations) {
    const { client } = operation;
    const statement = statementOf(operation);
    const plan = open.get(client) ?? { client, accesses: [], commits: false, first: plans.length, last: plans.length };
    if (!open.has(client)) plans.push(plan);
    open.set(client, plan);
    if (statement.op === 'commit' || statement.op === 'abort') {
      plan.commits = statement.op === 'commit';
      open.delete(client);
    } else if (statement.op !== 'begin') addAccess(plan, statement);
  }
  return plans;
}

function addAccess({ accesses }: Plan, statement: DataStatement): void {
  const key = 'key' in statement ? statement.key : undefined;
  const isWrite = !['read', 'require', 'select'].includes(statement.op);
  const isOwn = key !== undefined && accesses.some((one) => one.isWrite && one.key === key);
  if (!isOwn) accesses.push({ isWrite, key });
}

/** Whether the plan writes, or else reads, what this access touches. */
export function meets({ key }: Access, { accesses }: Plan, isWrite: boolean): boolean {
  return accesses.some((one) => one.isWrite === isWrite && (!key || !one.key || one.key === key));
}

export function readsFrom(reader: Plan, writer: Plan): boolean {
  return reader.accesses.some((one) => !one.isWrite && meets(one, writer, true));
}

export function writeSame(a: Plan, b: Plan): boolean {
  return a.accesses.some((one) => one.isWrite && meets(one, b, true));
}
