/** A node's membership list: which update replaces which (§4.2), and how updates travel on the probes (§4.1). */
import { type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { type Probe, type Status, type SwimEvent, send, step, type Update } from './messages.ts';
import { SOURCE, type SwimInput } from './options.ts';

export interface Entry extends Update {
  /** On how many more messages the entry is piggybacked. */
  readonly sendsLeft: number;
  /** Of a suspect: the periods that have begun since it was suspected. */
  readonly periods: number;
}

export interface OpenProbe {
  readonly target: ProcessId;
  /** The target's incarnation when the probe began. A refutation that arrives meanwhile is newer. */
  readonly incarnation: number;
  /** null until the ping has timed out. */
  readonly helpers: readonly ProcessId[] | null;
}

export interface Member extends Pick<SwimInput, 'id' | 'seed' | 'options' | 'rules'> {
  /** One entry for each process, this one included. */
  readonly list: readonly Entry[];
  /** The periods that it has begun. */
  readonly sequence: number;
  /** The probe of this period, until it is acknowledged. */
  readonly probe: OpenProbe | null;
  /** The targets that are left in this pass of the round-robin. */
  readonly queue: readonly ProcessId[];
}

export type Next = Reaction<Member>;

const STEPS = { alive: 'alive', suspect: 'suspect', dead: 'remove' } as const;

export function entryOf({ list }: Member, member: ProcessId): Update {
  return list.find((entry) => entry.member === member) ?? { member, status: 'alive', incarnation: 0 };
}

/** The other nodes with one of these statuses. */
export function othersWith({ id, list }: Member, ...statuses: readonly Status[]): readonly ProcessId[] {
  return list.filter(({ member, status }) => member !== id && statuses.includes(status)).map(({ member }) => member);
}

export function hasLeft(state: Member): boolean {
  return entryOf(state, state.id).status === 'dead';
}

/** The other node is removed for good. */
export function isShutOut(state: Member, other: ProcessId): boolean {
  return !state.options.rejoin && entryOf(state, other).status === 'dead';
}

export const rule = rulesOver(({ rules }: Member) => rules, {
  news: ['text', 'the status in the update'],
  incarnation: ['number', 'the incarnation in the update'],
  status: ['text', 'the status in this node’s list'],
  known: ['number', 'the incarnation in this node’s list'],
  periods: ['number', 'the periods that the suspicion has lasted'],
  timeout: ['number', 'the suspicion timeout, in periods', ({ options }) => options.suspicionPeriods],
  k: ['number', 'the number of helpers that is set', ({ options }) => options.helpers],
  others: ['number', 'the members besides this node and its target'],
});

/** alive 0 < suspect 0 < alive 1 < suspect 1 < … < dead */
export const updateWins = rule('update-wins', {
  says: 'A removal or a higher incarnation replaces the entry. In the same incarnation, “suspect” replaces “alive”.',
  source: `${SOURCE}, §4.2`,
  facts: ['news', 'incarnation', 'status', 'known'],
  is: "news = 'dead' or incarnation > known or incarnation = known and news = 'suspect' and status = 'alive'",
});

/** Takes an update that came `from` another node, or from a timeout of one's own. */
export function apply(state: Member, update: Update, from: ProcessId | null): Next {
  const { member, status, incarnation } = update;
  const held = entryOf(state, member);
  if (state.options.rejoin && (status === 'dead' || held.status === 'dead'))
    return member === state.id ? aboutItself(state, update, held, from) : aboutRemoval(state, update, held, from);
  // In the paper a removal is final, whatever its incarnation.
  if (held.status === 'dead') return [state, []];
  if (member === state.id) return aboutItself(state, update, held, from);
  if (!updateWins(state, { news: status, incarnation, status: held.status, known: held.incarnation }))
    return [state, []];
  return [record(state, update), [step(STEPS[status], { member, incarnation, from })]];
}

/** dead 0 < alive 1 < suspect 1 < dead 1 < … */
export const newerWins = rule('newer-wins', {
  says: 'A higher incarnation replaces the entry, even a removal. In the same incarnation, the removal wins.',
  source: 'After HashiCorp’s memberlist, state.go, which ignores a suspicion of a removed node',
  facts: ['news', 'incarnation', 'status', 'known'],
  is: "incarnation > known or incarnation = known and status != 'dead'",
});

/** With rejoining: the update, the entry or both say that another node is dead. */
function aboutRemoval(state: Member, update: Update, held: Update, from: ProcessId | null): Next {
  const { member, status, incarnation } = update;
  const change = { member, incarnation, from };
  const known = held.incarnation;
  if (!newerWins(state, { news: status, incarnation, status: held.status, known }))
    return [state, status === 'alive' && from === member ? [step('stale-alive', { ...change, known })] : []];
  const told = status === 'alive' ? step('readmit', { ...change, known }) : step(STEPS[status], change);
  return [record(state, update), status === held.status ? [] : [told]];
}

/** After a restart, the next incarnation replaces all news of the last one, if the node still knows that number. */
export function announce(state: Member): Next {
  const own = entryOf(state, state.id);
  const incarnation = own.incarnation + 1;
  return [record(state, { ...own, incarnation }), [step('announce', { incarnation })]];
}

export const newIncarnation = rule('new-incarnation', {
  says: 'It announces that it is alive, in the next incarnation.',
  source: `${SOURCE}, §4.2`,
  facts: ['incarnation'],
  gives: 'number',
  is: 'incarnation + 1',
});

/** Only a node itself raises its incarnation number. An old suspicion shows that somebody has missed the refutation. */
function aboutItself(state: Member, update: Update, held: Update, from: ProcessId | null): Next {
  if (update.status === 'alive') return [state, []];
  if (update.status === 'dead' && !state.options.rejoin)
    return [record(state, { ...held, status: 'dead' }), [step('leave', { from })]];
  if (update.incarnation < held.incarnation) return [record(state, held), []];
  const incarnation = Math.max(0, newIncarnation(state, update));
  const told =
    update.status === 'dead'
      ? step('rejoin', { member: state.id, incarnation, from, known: update.incarnation })
      : step('refute', { incarnation, from });
  return [record(state, { ...held, incarnation }), [told]];
}

function record(state: Member, { member, status, incarnation }: Update): Member {
  const entry = { member, status, incarnation, sendsLeft: state.options.retransmits, periods: 0 };
  return { ...state, list: state.list.map((held) => (held.member === member ? entry : held)) };
}

export const tellsRemoved = rule('tells-removed', {
  says: 'The message tells the node of its removal, even if the gossip about that has ended.',
  source: 'After HashiCorp’s memberlist, pull request 345',
  is: 'true',
});

function tellsReceiver(state: Member, status: Status): boolean {
  return status === 'dead' && state.options.rejoin ? tellsRemoved(state) : status !== 'alive';
}

/**
 * Sends a message with the recent updates. A receiver that is suspected or removed is always told so, as in Lifeguard
 * (Dadgar, Phillips, Currey 2018).
 */
export function piggyback(state: Member, to: ProcessId, type: SwimEvent['type'], probe: Probe): Next {
  const updates = state.list
    .filter(({ member, status, sendsLeft }) => sendsLeft > 0 || (member === to && tellsReceiver(state, status)))
    .map(({ member, status, incarnation }) => ({ member, status, incarnation }));
  const sent = [send(to, type, { prober: probe.prober, target: probe.target, sequence: probe.sequence, updates })];
  if (updates.length === 0) return [state, sent];
  const list = state.list.map((entry) => (entry.sendsLeft > 0 ? { ...entry, sendsLeft: entry.sendsLeft - 1 } : entry));
  return [{ ...state, list }, sent];
}
