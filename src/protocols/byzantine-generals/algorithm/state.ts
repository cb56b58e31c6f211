/** What one general knows, and the rules of OM(m) and SM(m) as plain functions. Lamport, Shostak, Pease 1982. */
import { own } from '../../../core/base/own.ts';
import type { Effect, Reaction } from '../../../core/sim/define.ts';
import { DEFAULT_VALUE, type GeneralEvent, keyOf, type Report, send, step, type Value } from './messages.ts';
import type { GeneralInput } from './options.ts';
import { sign, verifies } from './signatures.ts';
import { pathsTo, treeOf } from './tree.ts';

export interface General extends Pick<GeneralInput, 'id' | 'processes' | 'seed'> {
  readonly order: Value;
  readonly signed: boolean;
  /** Rounds of relaying after the commander's own. */
  readonly depth: number;
  /** Local µs. */
  readonly roundLength: number;
  /** Whether the algorithm can keep its promise: oral messages need n > 3m (§2 and Theorem 1). */
  readonly enough: boolean;
  /** The flaw: the promise is made all the same. */
  readonly promisesAnyway: boolean;
  readonly checksSignatures: boolean;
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

export function createState({ id, processes, seed, options, flaws, incarnation }: GeneralInput): General {
  const { traitors, signed, order, round } = options;
  const relays = flaws.includes('trust-the-commander') && !signed ? 0 : traitors;
  return {
    id,
    processes,
    seed,
    order,
    signed,
    depth: Math.min(relays, Math.max(0, processes.length - 2)),
    roundLength: round,
    enough: signed || processes.length > 3 * traitors,
    promisesAnyway: flaws.includes('three-of-three'),
    checksSignatures: !flaws.includes('accept-unsigned'),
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

/** What arrives after its round counts as not sent (A3: the absence of a message can be detected). */
export function receive(state: General, event: GeneralEvent): Next {
  const { path, value } = event.payload;
  if (path.length < state.round + 1) return [state, [step('late', { path, from: event.from, value })]];
  // Who speaks is who the network says it is (A2), so a path ends with its sender.
  if (path.at(-1) !== event.from || path[0] !== state.processes[0]) return [state, []];
  return state.signed ? receiveSigned(state, event) : [receiveOral(state, event.payload), []];
}

/** The first word counts: copies that the network makes say nothing new. */
function receiveOral(state: General, { path, value }: Report): General {
  const key = keyOf(path);
  return own(state.heard, key) === undefined ? { ...state, heard: { ...state.heard, [key]: value } } : state;
}

/** SM(m), step 2: an order is taken if its signatures are right and it is not known yet. */
function receiveSigned(state: General, { payload, from }: GeneralEvent): Next {
  const { path, value } = payload;
  if (state.checksSignatures && !verifies(state.seed, payload)) return [state, [step('refuse', { path, from, value })]];
  const known = state.orders.some((one) => one.value === value);
  return [known ? state : { ...state, orders: [...state.orders, payload] }, []];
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

/** Step 3: the majority, or of signed orders the one there is. */
export function decide(state: General): Next {
  const decision = decisionOf(state);
  return [{ ...state, round: state.round + 1, decision }, [step('decide', { value: decision })]];
}

function decisionOf(state: General): Value {
  if (commands(state)) return state.order;
  if (!state.signed) return treeOf(state, state.processes.slice(0, 1)).value;
  const [first, second] = state.orders;
  // Two orders signed by the commander prove it a traitor; none leaves nothing to obey.
  return first === undefined || second !== undefined ? DEFAULT_VALUE : first.value;
}
