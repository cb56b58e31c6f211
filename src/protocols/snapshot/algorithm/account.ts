/** An account that pays others, and follows the two marker rules of Chandy and Lamport (1985, §3.2). */
import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { drawWithin, MS, PersistentMap, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Of, type Received, send, step } from './messages.ts';
import { type AccountInput, PACE, SOURCE } from './options.ts';
import { type Neighbours, neighboursOf } from './topology.ts';

/** One account's part of one snapshot. */
export interface Part {
  readonly snapshot: number;
  readonly balance: number;
  /** The incoming channels on which the marker has not arrived yet. */
  readonly awaited: readonly ProcessId[];
  /** By sender, the sum of the payments recorded on its channel. */
  readonly channels: Readonly<Record<ProcessId, number>>;
}

export interface Account {
  readonly setup: Pick<AccountInput, 'id' | 'seed' | 'options' | 'rules'> & Neighbours;
  readonly balance: number;
  /** How often it was to pay. */
  readonly payments: number;
  /** The highest number of a snapshot for which it has recorded its balance. */
  readonly latest: number;
  readonly recording: readonly Part[];
  /** By snapshot. */
  readonly finished: PersistentMap<Part>;
  /** Only under a changed rule: the snapshots whose markers it has not sent yet. */
  readonly unsent: readonly number[];
}

type Next = Reaction<Account>;
type Prompted =
  { readonly type: 'snapshot' } | { readonly type: 'pay'; readonly to: ProcessId; readonly amount?: number };
type Timeout = { readonly type: 'payment' } | { readonly type: 'markers' };

/** A day, which is longer than any run. */
const MAX_DELAY = 86_400_000 * MS;

export const account = reducer<Account, Received | Prompted | Timeout>({
  id: 'account',
  create: ({ id, processes, seed, options, rules }: AccountInput) => ({
    setup: { id, seed, options, rules, ...neighboursOf(id, options.channels, processes) },
    balance: options.balance,
    payments: 0,
    latest: 0,
    recording: [],
    finished: PersistentMap.empty(),
    unsent: [],
  }),
  start: (state) => [state, state.setup.options.randomPayments && state.setup.outgoing.length > 0 ? [wait(state)] : []],
  on: {
    pay: (state, { to, amount }) => pay(state, to, amount),
    payment: payAtRandom,
    Payment: receivePayment,
    snapshot: (state) => finishIfComplete(record(state, state.latest + 1), state.latest + 1),
    Marker: receiveMarker,
    markers: (state) => [{ ...state, unsent: [] }, state.unsent.flatMap((snapshot) => markers(state, snapshot))],
  },
});

export function partOf({ recording, finished }: Account, snapshot: number): Part | undefined {
  return recording.find((part) => part.snapshot === snapshot) ?? finished.get(String(snapshot));
}

export function hasFinished({ finished }: Account, snapshot: number): boolean {
  return finished.get(String(snapshot)) !== undefined;
}

export function openingTotal(accounts: readonly Account[]): number {
  return accounts.reduce((sum, { setup }) => sum + setup.options.balance, 0);
}

export function inTransit({ channels }: Part): number {
  return Object.values(channels).reduce((sum, amount) => sum + amount, 0);
}

const rule = rulesOver(({ setup }: Account) => setup.rules, {
  marked: ['condition', 'the marker of this channel has arrived'],
  markers: ['number', 'the markers that have arrived'],
  channels: ['number', 'the incoming channels', ({ setup }) => setup.incoming.length],
});

export const markerDelay = rule('marker-delay', {
  says: 'It sends a marker on every outgoing channel without delay, so before any further payment.',
  source: `${SOURCE}, §3.2`,
  gives: 'time',
  is: '0ms',
});

/** The marker-sending rule: a marker on every outgoing channel, before any further message on it. */
function record(state: Account, snapshot: number): Next {
  const { setup, balance } = state;
  const channels = Object.fromEntries(setup.incoming.map((peer) => [peer, 0]));
  const part = { snapshot, balance, awaited: setup.incoming, channels };
  const next = { ...state, latest: Math.max(state.latest, snapshot), recording: [...state.recording, part] };
  const told = step('record', { snapshot, balance });
  const delay = Math.min(markerDelay(state), MAX_DELAY);
  return delay > 0
    ? [{ ...next, unsent: [...state.unsent, snapshot] }, [told, startTimer('markers', delay)]]
    : [next, [told, ...markers(state, snapshot)]];
}

function markers({ setup }: Account, snapshot: number): readonly Effect[] {
  return setup.outgoing.map((peer) => send(peer, 'Marker', { snapshot }));
}

/** The marker-receiving rule: the first marker makes it record its balance, and each ends the record of its channel. */
function receiveMarker(before: Account, { from, payload: { snapshot } }: Of<'Marker'>): Next {
  const [state, effects]: Next = partOf(before, snapshot) === undefined ? record(before, snapshot) : [before, []];
  const open = state.recording.find((part) => part.snapshot === snapshot);
  if (open === undefined) return [state, effects];
  const part = { ...open, awaited: open.awaited.filter((peer) => peer !== from) };
  const recording = state.recording.map((one) => (one === open ? part : one));
  return finishIfComplete([{ ...state, recording }, effects], snapshot);
}

export const finishes = rule('finishes', {
  says: 'The account is done when it has a marker from every incoming channel.',
  source: SOURCE,
  facts: ['markers', 'channels'],
  is: 'markers = channels',
});

/** An initiator without incoming channels awaits no marker, and finishes at once. */
function finishIfComplete([state, effects]: Next, snapshot: number): Next {
  const part = state.recording.find((one) => one.snapshot === snapshot);
  if (part === undefined || !finishes(state, { markers: markersIn(state, part) })) return [state, effects];
  const recording = state.recording.filter((one) => one !== part);
  return [
    { ...state, recording, finished: state.finished.set(String(snapshot), part) },
    [...effects, step('finish', { snapshot, total: part.balance + inTransit(part) })],
  ];
}

export function markersIn({ setup }: Account, { awaited }: Part): number {
  return setup.incoming.length - awaited.length;
}

export const isInTransit = rule('in-transit', {
  says: 'It records the payment as in transit, unless that channel’s marker has arrived.',
  source: `${SOURCE}, §3.2`,
  facts: ['marked', 'markers'],
  is: 'not marked',
});

/** The money is credited at once: a snapshot only watches. */
function receivePayment(state: Account, { from, payload: { amount } }: Of<'Payment'>): Next {
  const catching = state.recording.filter((part) =>
    isInTransit(state, { marked: !part.awaited.includes(from), markers: markersIn(state, part) }),
  );
  const add = (part: Part) => ({
    ...part,
    channels: { ...part.channels, [from]: (part.channels[from] ?? 0) + amount },
  });
  const recording = state.recording.map((part) => (catching.includes(part) ? add(part) : part));
  return [
    { ...state, balance: state.balance + amount, recording },
    catching.map(({ snapshot }) => step('in-transit', { snapshot, from, amount })),
  ];
}

function pay(state: Account, to: ProcessId, amount = Math.min(state.setup.options.amount, state.balance)): Next {
  if (!state.setup.outgoing.includes(to)) return [state, [step('no-channel', { to })]];
  if (amount > state.balance) return [state, [step('cannot-afford', { to, amount, balance: state.balance })]];
  const number = state.payments + 1;
  return [
    { ...state, balance: state.balance - amount, payments: number },
    amount === 0 ? [] : [send(to, 'Payment', { number, amount })],
  ];
}

function payAtRandom(state: Account): Next {
  const { id, seed, outgoing } = state.setup;
  const to = outgoing[drawWithin(seed, `${id}/payee/${state.payments}`, [0, outgoing.length - 1])] ?? id;
  const [next, effects] = pay(state, to);
  return [next, [...effects, wait(next)]];
}

function wait({ setup: { id, seed }, payments }: Account): Effect {
  return startTimer('payment', drawWithin(seed, `${id}/pace/${payments}`, PACE));
}
