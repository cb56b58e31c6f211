/** What one general knows, and the rules of OM(m) and SM(m) as plain functions. Lamport, Shostak, Pease 1982. */
import { type Effect, own, type Reaction, rulesOver } from '../../toolkit.ts';
import { DEFAULT_VALUE, type GeneralEvent, keyOf, type Path, type Report, send, step, type Value } from './messages.ts';
import type { GeneralInput } from './options.ts';
import { nextSpeakers, pathsTo } from './paths.ts';
import { sign, validSignatures } from './signatures.ts';

export interface General extends Pick<GeneralInput, 'id' | 'processes' | 'seed' | 'rules'> {
  readonly order: Value;
  readonly signed: boolean;
  readonly traitors: number;
  /** Local µs. */
  readonly roundLength: number;
  /** Oral messages need n > 3m (§2 and Theorem 1). The flaw `three-of-three` promises agreement all the same. */
  readonly isPromised: boolean;
  /** From 0; what arrives in it has passed through `round + 1` generals. */
  readonly round: number;
  /** OM(m): by path, what was said in time. At most 26 entries. */
  readonly heard: Readonly<Record<string, Value>>;
  /** SM(m): one signed order for each value seen. */
  readonly orders: readonly Report[];
  readonly decision: Value | undefined;
  readonly hasCrashed: boolean;
}

type Next = Reaction<General>;

/** Each further round multiplies the messages. */
const MAX_RELAYS = 3;

const SOURCE = 'Lamport, Shostak, Pease 1982';

const rule = rulesOver(({ rules }: General) => rules, {
  round: ['number', 'the current round, counted from 1', ({ round }) => round + 1],
  sent: ['number', 'the round that the message belongs to'],
  m: ['number', 'the traitors that are tolerated', ({ traitors }) => traitors],
  signed: ['condition', 'whether orders are signed', ({ signed }) => signed],
  valid: ['number', 'the signatures that match the order'],
  signers: ['number', 'the generals that the order has passed through'],
  attack: ['number', 'the votes for attack'],
  retreat: ['number', 'the votes for retreat, missing ones included'],
  orders: ['number', 'the different signed orders that it holds', ({ orders }) => orders.length],
});

export function createState({ id, processes, seed, options, flaws, rules, incarnation }: GeneralInput): General {
  const { traitors, signed, order, round } = options;
  return {
    id,
    processes,
    seed,
    order,
    signed,
    rules,
    traitors,
    roundLength: round,
    isPromised: signed || processes.length > 3 * traitors || flaws.includes('three-of-three'),
    round: 0,
    heard: {},
    orders: [],
    decision: undefined,
    hasCrashed: incarnation > 0,
  };
}

export function commands({ id, processes }: Pick<General, 'id' | 'processes'>): boolean {
  return id === processes[0];
}

/** Step 1: the commander sends its value to every lieutenant. */
export function order(state: General): Next {
  const { id, order: value, signed, seed } = state;
  const signatures = signed ? [sign(seed, id, value, [])] : [];
  return [state, sendToOthers(state, { path: [id], value, signatures })];
}

export const isInTime = rule('in-time', {
  says: 'It counts only if its round has not ended. A missing message counts as retreat.',
  source: `${SOURCE}, A3`,
  facts: ['sent', 'round'],
  is: 'sent >= round',
});

export function receive(state: General, event: GeneralEvent): Next {
  const { path, value } = event.payload;
  if (!isInTime(state, { sent: path.length })) return [state, [step('late', { path, from: event.from, value })]];
  // Who speaks is who the network says it is (A2), so a path ends with its sender.
  if (path.at(-1) !== event.from || path[0] !== state.processes[0]) return [state, []];
  return state.signed ? receiveSigned(state, event) : [receiveOral(state, event.payload), []];
}

/** The first word counts: copies that the network makes say nothing new. */
function receiveOral(state: General, { path, value }: Report): General {
  const key = keyOf(path);
  return own(state.heard, key) === undefined ? { ...state, heard: { ...state.heard, [key]: value } } : state;
}

export const isGenuine = rule('genuine', {
  says: 'A signed order counts only if every general on its path has signed it.',
  source: `${SOURCE}, §4, A4`,
  facts: ['valid', 'signers'],
  is: 'valid = signers',
});

/** SM(m), step 2: an order is taken if its signatures are right and it is not known yet. */
function receiveSigned(state: General, { payload, from }: GeneralEvent): Next {
  const { path, value } = payload;
  const valid = validSignatures(state.seed, payload);
  if (!isGenuine(state, { valid, signers: path.length })) return [state, [step('refuse', { path, from, value })]];
  const known = state.orders.some((one) => one.value === value);
  return [known ? state : { ...state, orders: [...state.orders, payload] }, []];
}

export const relaysAgain = rule('relays-again', {
  says: 'The lieutenants pass on what they have heard, in one more round for each traitor.',
  source: `${SOURCE}, §3, OM(m) step 2`,
  facts: ['round', 'm', 'signed'],
  is: 'round <= m',
});

/** An order passes each lieutenant at most once. */
export function isLastRound(state: General): boolean {
  return state.round >= Math.min(MAX_RELAYS, state.processes.length - 2) || !relaysAgain(state);
}

/** Step 2: at the end of a round each lieutenant acts as commander for what it has heard in it. */
export function relay(state: General): Next {
  const next = { ...state, round: state.round + 1 };
  if (commands(state)) return [next, []];
  const reports = state.signed ? signedReports(state) : oralReports(state);
  return [next, reports.flatMap((report) => sendToOthers(state, report))];
}

function oralReports(state: General): readonly Report[] {
  return pathsTo(state, state.round + 1).map((path) => ({
    path: [...path, state.id],
    value: own(state.heard, keyOf(path)) ?? DEFAULT_VALUE,
    signatures: [],
  }));
}

function signedReports({ orders, round, seed, id }: General): readonly Report[] {
  const fresh = orders.filter(({ path }) => path.length === round + 1);
  return fresh.map(({ value, path, signatures }) => ({
    path: [...path, id],
    value,
    signatures: [...signatures, sign(seed, id, value, signatures)],
  }));
}

/** To all that the order has not passed through. */
function sendToOthers({ processes }: General, report: Report): readonly Effect[] {
  const { path, value } = report;
  return processes
    .filter((other) => !path.includes(other))
    .flatMap((to) => [step('relay', { path, to, value }), send(to, path.length === 1 ? 'Order' : 'Relay', report)]);
}

export const attackWins = rule('majority', {
  says: 'Attack wins if it has the majority. A tie means retreat.',
  source: `${SOURCE}, §3, OM(m) step 3`,
  facts: ['attack', 'retreat'],
  is: 'attack > retreat',
});

export const obeysOrder = rule('obeys-order', {
  says: 'It obeys if it holds exactly one order. Otherwise it retreats.',
  source: `${SOURCE}, §4`,
  facts: ['orders'],
  is: 'orders = 1',
});

/** Step 3: the majority, or of signed orders the one there is. */
export function decide(state: General): Next {
  const decision = decisionOf(state);
  return [{ ...state, round: state.round + 1, decision }, [step('decide', { value: decision })]];
}

function decisionOf(state: General): Value {
  if (commands(state)) return state.order;
  if (!state.signed) return majorityOf(state, votesOn(state, state.processes.slice(0, 1), state.round));
  return obeysOrder(state) ? (state.orders[0]?.value ?? DEFAULT_VALUE) : DEFAULT_VALUE;
}

/** What the last general of the path said itself, then the majority on what each other one reports of that. */
export function votesOn(state: General, path: Path, relays: number): readonly Value[] {
  const said = (one: Path) => own(state.heard, keyOf(one)) ?? DEFAULT_VALUE;
  const reports = relays === 0 ? [] : nextSpeakers(state, path);
  const voteOf = (next: Path) => (relays === 1 ? said(next) : majorityOf(state, votesOn(state, next, relays - 1)));
  return [said(path), ...reports.map(voteOf)];
}

function majorityOf(state: General, votes: readonly Value[]): Value {
  const attack = votes.filter((vote) => vote === 'attack').length;
  return attackWins(state, { attack, retreat: votes.length - attack }) ? 'attack' : DEFAULT_VALUE;
}
