/** What a snapshot promises: it has all the money, its cut is consistent, and it ends. */
import type { Claim, EventId, LiveWorld, Situation } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt, stateOf, undecided, upheld } from '../../toolkit.ts';
import { type Account, account, openingTotal, partOf } from '../algorithm/account.ts';
import { dollars, messageOf, stepOf, steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';
import { keyOf, whileChannelsAreFifo } from './channels.ts';

function accountsIn(world: LiveWorld): readonly Account[] {
  return world.processes.flatMap((id) => stateOf(account, world.snapshotOf(id)) ?? []);
}

/** Memory: by snapshot, the accounts that have finished it and the sum of their parts. */
const addsUp: Claim<PersistentMap<{ readonly parts: number; readonly sum: number }>> = {
  id: 'all-the-money',
  claim: 'A finished snapshot has exactly the money that the accounts began with.',
  source: `${SOURCE}, §4`,
  on: ['finish'],
  start: PersistentMap.empty(),
  observe(sums, world, event) {
    const step = stepOf(event);
    if (step?.name !== 'finish') return [sums, undefined];
    const { snapshot, total } = step.detail;
    const before = sums.get(String(snapshot)) ?? { parts: 0, sum: 0 };
    const [parts, sum] = [before.parts + 1, before.sum + total];
    const next = sums.set(String(snapshot), { parts, sum });
    if (parts < world.processes.length) return [next, undefined];
    const money = openingTotal(accountsIn(world));
    if (sum === money) return [next, undefined];
    return [next, broken([event.id], `Snapshot ${snapshot} has ${dollars(sum)}, but there are ${dollars(money)}.`)];
  },
};

export const allTheMoney = whileChannelsAreFifo(addsUp);

interface Sides {
  /** By account, the last snapshot for which it has recorded its balance. */
  readonly recorded: PersistentMap<number>;
  /** By payment, its send and the last snapshot that its sender had recorded. */
  readonly payments: PersistentMap<{ readonly event: EventId; readonly after: number }>;
}

export const consistentCut = whileChannelsAreFifo<Sides>({
  id: 'consistent-cut',
  claim: 'The cut is consistent: a payment that is received before the cut was also sent before it.',
  source: `${SOURCE}, §4`,
  on: ['record', 'send', 'receive'],
  start: { recorded: PersistentMap.empty(), payments: PersistentMap.empty() },
  observe(sides, _, event) {
    const { recorded, payments } = sides;
    const who = event.process ?? '';
    const last = recorded.get(who) ?? 0;
    const step = stepOf(event);
    if (step?.name === 'record')
      return [{ payments, recorded: recorded.set(who, Math.max(last, step.detail.snapshot)) }, undefined];
    if (event.kind !== 'send' && event.kind !== 'receive') return [sides, undefined];
    const message = messageOf(event);
    if (message?.type !== 'Payment') return [sides, undefined];
    if (event.kind === 'send')
      return [{ recorded, payments: payments.set(keyOf(event), { event: event.id, after: last }) }, undefined];
    const sent = payments.get(keyOf(event));
    if (sent === undefined || sent.after <= last) return [sides, undefined];
    const text = `${who} receives ${dollars(message.payload.amount)} before the cut, but ${event.from} sent it after the cut.`;
    return [sides, broken([sent.event, event.id], text)];
  },
});

/** The algorithm has no deadline, and a lost marker is never sent again. Memory: the latest `record` step. */
export const snapshotEnds: Claim<EventId> = {
  id: 'snapshot-ends',
  claim: 'A snapshot that was started is finished by every account, provided that all markers arrive.',
  source: `${SOURCE}, §3.3`,
  on: ['record'],
  start: 0,
  observe: (_, __, { id }) => [id, undefined],
  conclude(record, world) {
    const accounts = accountsIn(world);
    if (accounts.every(({ latest }) => latest === 0)) return undecided('No snapshot was started.');
    const stuck = accounts.find(({ recording }) => recording.some(({ awaited }) => awaited.length === 0));
    if (stuck) return broken([record], `${stuck.setup.id} has all markers, but does not finish.`);
    const waiting = accounts.find(({ recording }) => recording.length > 0);
    const from = waiting?.recording[0]?.awaited[0];
    if (waiting !== undefined) return undecided(`${waiting.setup.id} still waits for the marker of ${from}.`);
    // With one-way channels, nobody may be waiting for an account that a marker has not reached.
    const last = Math.max(...accounts.map(({ latest }) => latest));
    const numbers = Array.from({ length: last }, (_, index) => index + 1);
    const done = accounts.filter((state) => numbers.every((number) => partOf(state, number) !== undefined));
    const unreached = world.processes.find((id) => !done.some(({ setup }) => setup.id === id));
    return unreached === undefined ? upheld() : undecided(`A snapshot has not reached ${unreached}.`);
  },
};

export const moneyInTransit = situationAt(steps, 'in-transit', {
  id: 'money-in-transit',
  title: 'The snapshot records money that is in no account',
});

export const wrongTotal: Situation<typeof addsUp.start> = {
  id: 'wrong-total',
  title: 'A finished snapshot has too much or too little money',
  on: addsUp.on,
  start: addsUp.start,
  observe(sums, world, event) {
    const [next, finding] = addsUp.observe(sums, world, event);
    return [next, finding?.events];
  },
};
