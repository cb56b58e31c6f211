/** A node's membership list: which update replaces which (§4.2), and how updates travel on the probes (§4.1). */
import type { Effect, ProcessId, Reaction } from '../../../core/sim/define.ts';
import { type Probe, type Status, type SwimEvent, send, step, type Update } from './messages.ts';
import type { SwimInput } from './options.ts';

export interface Entry extends Update {
  /** On how many more messages the entry is piggybacked. */
  readonly sendsLeft: number;
  /** Of a suspect: the periods until it is removed. */
  readonly periodsLeft: number;
}

export interface OpenProbe {
  readonly target: ProcessId;
  /** The target's incarnation when the probe began. A refutation that arrives meanwhile is newer. */
  readonly incarnation: number;
  /** null until the ping has timed out. */
  readonly helpers: readonly ProcessId[] | null;
}

export interface Member extends Pick<SwimInput, 'id' | 'seed' | 'options' | 'flaws'> {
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

/** Applies `rule` for each item in turn, and collects the effects. */
export function forEach<Item>(
  [first, before]: Next,
  items: readonly Item[],
  rule: (state: Member, item: Item) => Next,
): Next {
  let state = first;
  const effects: Effect[] = [...before];
  for (const item of items) {
    const [next, more] = rule(state, item);
    state = next;
    effects.push(...more);
  }
  return [state, effects];
}

/** Takes an update that came `from` another node, or from a timeout of one's own. */
export function apply(state: Member, update: Update, from: ProcessId | null): Next {
  const { member, status, incarnation } = update;
  const held = entryOf(state, member);
  // A removal is final, whatever its incarnation.
  if (held.status === 'dead') return [state, []];
  if (member === state.id) return aboutItself(state, update, held, from);
  const replaces = isNewer(update, held) || (state.flaws.includes('ignore-incarnations') && isNewer(held, update));
  return replaces ? [record(state, update), [step(STEPS[status], { member, incarnation, from })]] : [state, []];
}

/** alive 0 < suspect 0 < alive 1 < suspect 1 < … < dead */
function isNewer(update: Update, held: Update): boolean {
  if (update.status === 'dead' || update.incarnation > held.incarnation) return true;
  return update.incarnation === held.incarnation && update.status === 'suspect' && held.status === 'alive';
}

/** Only a node itself raises its incarnation number. An old suspicion shows that somebody has missed the refutation. */
function aboutItself(state: Member, update: Update, held: Update, from: ProcessId | null): Next {
  if (update.status === 'alive') return [state, []];
  if (update.status === 'dead') return [record(state, { ...held, status: 'dead' }), [step('leave', { from })]];
  if (update.incarnation < held.incarnation) return [record(state, held), []];
  const incarnation = update.incarnation + 1;
  return [record(state, { ...held, incarnation }), [step('refute', { incarnation, from })]];
}

function record(state: Member, { member, status, incarnation }: Update): Member {
  const { retransmits: sendsLeft, suspicionPeriods } = state.options;
  const entry = { member, status, incarnation, sendsLeft, periodsLeft: status === 'suspect' ? suspicionPeriods : 0 };
  return { ...state, list: state.list.map((held) => (held.member === member ? entry : held)) };
}

/**
 * Sends a message with the recent updates. A receiver that is suspected or removed is always told so, as in Lifeguard
 * (Dadgar, Phillips, Currey 2018).
 */
export function piggyback(state: Member, to: ProcessId, type: SwimEvent['type'], probe: Probe): Next {
  const updates = state.list
    .filter(({ member, status, sendsLeft }) => sendsLeft > 0 || (member === to && status !== 'alive'))
    .map(({ member, status, incarnation }) => ({ member, status, incarnation }));
  const sent = [send(to, type, { prober: probe.prober, target: probe.target, sequence: probe.sequence, updates })];
  if (updates.length === 0) return [state, sent];
  const list = state.list.map((entry) => (entry.sendsLeft > 0 ? { ...entry, sendsLeft: entry.sendsLeft - 1 } : entry));
  return [{ ...state, list }, sent];
}
