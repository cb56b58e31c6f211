/** Spanner's promises, observed from the clients' results and the leaders' outcomes. */
import type { Claim, EventId, Situation, Step } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt } from '../../toolkit.ts';
import { ACCOUNTS, type Account, accountOf, dollars } from '../algorithm/accounts.ts';
import { type AuditResult, idOf, steps } from '../algorithm/messages.ts';
import { PAPER } from '../algorithm/options.ts';

export function sumText({ Alice, Bob, total }: AuditResult): string {
  return `${dollars(Alice.balance)} + ${dollars(Bob.balance)} = ${dollars(total)}`;
}

export const snapshotComplete: Claim<null, Step<typeof steps, 'audit'>> = {
  id: 'snapshot-complete',
  claim: 'Every audit counts the total with which the two accounts began.',
  source: `${PAPER}, §4.1.3`,
  on: ['audit'],
  start: null,
  observe(_, world, { id, detail }) {
    const total = Number(world.option('alice')) + Number(world.option('bob'));
    if (detail.total === total) return [null, undefined];
    return [null, broken([id], `The audit counted ${sumText(detail)}, but the total must be ${dollars(total)}.`)];
  },
};

interface Commit {
  readonly event: EventId;
  readonly timestamp: number;
}

interface Order {
  /** The finished transfer with the highest timestamp: now, and when each client began its audit. */
  readonly done: Commit | undefined;
  readonly doneBefore: PersistentMap<Commit | undefined>;
  readonly isClockWrong: boolean;
}

export const externalConsistency: Claim<
  Order,
  Step<typeof steps, 'waited' | 'transferred' | 'begin-audit' | 'audit'>
> = {
  id: 'external-consistency',
  claim: 'An audit sees every transfer that was done before it began, if no clock error exceeds ε.',
  source: `${PAPER}, §4.1.2 and §4.1.4`,
  on: ['waited', 'transferred', 'begin-audit', 'audit'],
  start: { done: undefined, doneBefore: PersistentMap.empty(), isClockWrong: false },
  observe(order, world, { id, at, clock = at, process, name, detail }) {
    const { done, doneBefore } = order;
    if (name === 'transferred') {
      const { timestamp } = detail;
      return [timestamp > (done?.timestamp ?? 0) ? { ...order, done: { event: id, timestamp } } : order, undefined];
    }
    const isClockWrong = order.isClockWrong || Math.abs(clock - at) > Number(world.option('epsilon'));
    if (name === 'waited') return [{ ...order, isClockWrong }, undefined];
    if (name === 'begin-audit') return [{ done, isClockWrong, doneBefore: doneBefore.set(process, done) }, undefined];
    const due = doneBefore.get(process);
    if (order.isClockWrong || !due || ACCOUNTS.every((one) => detail[one].timestamp >= due.timestamp))
      return [order, undefined];
    return [order, broken([due.event, id], 'The audit missed a transfer that was done before the audit began.')];
  },
  inapplicable: ({ isClockWrong }) => (isClockWrong ? 'a clock is wrong by more than ε.' : undefined),
};

interface Outcomes {
  /** By transfer: its first outcome. An abort has the timestamp 0. */
  readonly first: PersistentMap<Commit>;
  readonly newest: Readonly<Partial<Record<Account, Commit & { readonly term: number }>>>;
}

export const atomicity: Claim<Outcomes, Step<typeof steps, 'finish' | 'take-over'>> = {
  id: 'atomicity',
  claim: 'A transfer ends the same way in both groups, and no new leader loses a commit.',
  source: `${PAPER}, §4.2.1`,
  on: ['finish', 'take-over'],
  start: { first: PersistentMap.empty(), newest: {} },
  observe(memory, _, { id, process, name, detail }) {
    const account = accountOf(process);
    const last = memory.newest[account];
    const own = { event: id, timestamp: detail.version?.timestamp ?? 0, term: detail.term };
    if (name === 'take-over') {
      const isLost = last !== undefined && own.term >= last.term && own.timestamp < last.timestamp;
      const message = `A committed transfer is missing from ${account}’s account: the new leader does not have it.`;
      return [memory, isLost ? broken([last.event, id], message) : undefined];
    }
    const first = memory.first.get(idOf(detail.transfer)) ?? own;
    if (first.timestamp !== own.timestamp)
      return [
        memory,
        broken([first.event, id], `The transfer of ${dollars(detail.transfer.amount)} has two different outcomes.`),
      ];
    const newest = own.timestamp > (last?.timestamp ?? 0) ? { ...memory.newest, [account]: own } : memory.newest;
    return [{ first: memory.first.set(idOf(detail.transfer), first), newest }, undefined];
  },
};

/** Unlike the claim, it has no premise about clocks. Memory: as in `Order`. */
export const staleAudit: Situation<
  Omit<Order, 'isClockWrong'>,
  Step<typeof steps, 'transferred' | 'begin-audit' | 'audit'>
> = {
  id: 'stale-audit',
  title: 'An audit misses a transfer that was done before it began',
  on: ['transferred', 'begin-audit', 'audit'],
  start: { done: undefined, doneBefore: PersistentMap.empty() },
  observe(order, _, { id, process, name, detail }) {
    const { done, doneBefore } = order;
    if (name === 'begin-audit') return [{ done, doneBefore: doneBefore.set(process, done) }, undefined];
    if (name === 'transferred') {
      const { timestamp } = detail;
      return [timestamp > (done?.timestamp ?? 0) ? { doneBefore, done: { event: id, timestamp } } : order, undefined];
    }
    const due = doneBefore.get(process);
    return [order, due && ACCOUNTS.some((one) => detail[one].timestamp < due.timestamp) ? [due.event, id] : undefined];
  },
};

export const situations = [
  staleAudit,
  situationAt(steps, 'read-wait', {
    id: 'read-waits',
    title: 'A read waits for an unfinished transfer',
    when: ({ behind }) => behind !== null,
  }),
  situationAt(steps, 'wound', {
    id: 'wounded',
    title: 'An older transfer takes a younger one’s lock',
    when: ({ transfer, by }) => by !== transfer.client,
  }),
];
