/** The anomaly that a weak level allows between the transactions of a run, had they overlapped otherwise. */
import { own } from '../../../core/base/own.ts';
import type { AnomalyName } from '../../../core/check/transactions/transaction.ts';
import type { ProcessId, Risk, Trace } from '../../../core/sim/define.ts';
import { statementOf } from '../algorithm/client.ts';
import type { DataStatement } from '../algorithm/messages.ts';
import { LEVEL_TITLES, type Level } from '../algorithm/options.ts';
import { anomalyText } from '../claims/claims.ts';
import { capitalized } from './explain.ts';

/** A query has no key, and may touch any row. */
interface Access {
  readonly isWrite: boolean;
  readonly key: string | undefined;
}

interface Plan {
  readonly client: ProcessId;
  readonly accesses: Access[];
  commits: boolean;
}

/** Transactions are compared in pairs, so only the first ones count. */
const MAX_PLANS = 40;

/** Whether a level uses the rule that a flaw leaves out, by the flaw. Other flaws matter at every level. */
const MATTERS: Readonly<Record<string, (level: Level) => boolean>> = {
  'release-read-locks': (level) => level === 'two-phase-locking',
  'no-predicate-locks': (level) => level === 'two-phase-locking',
  'no-validation': (level) => level === 'optimistic' || level === 'serializable',
  'no-deadlock-detection': (level) => level !== 'optimistic',
};

export function areUnused(flaws: readonly string[], level: Level): boolean {
  return flaws.every((flaw) => own(MATTERS, flaw)?.(level) === false);
}

export function allowance(level: Level, damage: string): string {
  return `${capitalized(LEVEL_TITLES[level])} allows ${damage}`;
}

export function riskOf(level: Level, trace: Trace): Risk | undefined {
  const hasSnapshots = level === 'snapshot' || level === 'repeatable-read';
  if (!hasSnapshots && level !== 'read-committed' && level !== 'read-uncommitted') return undefined;
  const plans = plansIn(trace).slice(0, MAX_PLANS);
  const pairs = plans.flatMap((a) => plans.flatMap((b) => (a.client === b.client ? [] : [[a, b] as const])));
  const [name] = pairs.flatMap(([a, b]) => (a.commits && b.commits && anomalyOf(a, b, hasSnapshots)) || []);
  if (name) return { text: `${allowance(level, anomalyText(name))} if two transactions overlap.`, damage: 'cycle' };
  if (level !== 'read-uncommitted' || !pairs.some(([a, b]) => readsFrom(a, b))) return undefined;
  return { text: `${allowance(level, 'a dirty read')} between a write and its commit.`, damage: 'dirty-read' };
}

function plansIn({ operations }: Trace): readonly Plan[] {
  const plans: Plan[] = [];
  const open = new Map<ProcessId, Plan>();
  for (const operation of operations) {
    const { client } = operation;
    const statement = statementOf(operation);
    const plan = open.get(client) ?? { client, accesses: [], commits: false };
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

function meets({ key }: Access, { accesses }: Plan, isWrite: boolean): boolean {
  return accesses.some((one) => one.isWrite === isWrite && (!key || !one.key || one.key === key));
}

function readsFrom(reader: Plan, writer: Plan): boolean {
  return reader.accesses.some((one) => !one.isWrite && meets(one, writer, true));
}

/** `a` can miss a write of `b`, and yet have to come after `b`. */
function anomalyOf(a: Plan, b: Plan, hasSnapshots: boolean): AnomalyName | undefined {
  const index = a.accesses.findIndex((one) => !one.isWrite && meets(one, b, true));
  if (index < 0) return undefined;
  const later = hasSnapshots ? [] : a.accesses.slice(index + 1).filter((one) => meets(one, b, true));
  if (later.some(({ isWrite }) => isWrite)) return 'lost update';
  if (later.length > 0) return later.some(({ key }) => key !== undefined) ? 'read skew' : 'phantom';
  const writesSame = a.accesses.some((one) => one.isWrite && meets(one, b, true));
  return !writesSame && readsFrom(b, a) ? 'write skew' : undefined;
}
