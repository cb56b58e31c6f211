/**
 * A φ accrual detector: suspicion is a level, not a verdict. How long a silence may be is learnt from the intervals
 * between heartbeats, for each peer by itself (Hayashibara et al. 2004, §4).
 */
import type { Micros, ProcessId, Reaction } from '../../toolkit.ts';
import { drawWithin, PersistentVector, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Distribution, distributionOf, firstGuess, phi } from './formula.ts';
import { type AccrualEvent, type Heartbeat, isNewer, send, step } from './messages.ts';
import type { AccrualInput } from './options.ts';

interface Peer {
  readonly suspected: boolean;
  /** The newest heartbeat; null: none since the start. */
  readonly newest: Heartbeat | null;
  /** Monotonic reading at the last arrival; at the start of this process where nothing has come. */
  readonly lastAt: Micros;
  /** All that was learnt, oldest first; the last `samples` of it count. */
  readonly intervals: PersistentVector<Micros>;
}

export interface Accrual extends Pick<AccrualInput, 'options' | 'rules'> {
  readonly peers: Readonly<Record<ProcessId, Peer>>;
  readonly life: number;
  readonly sent: number;
}

type Next = Reaction<Accrual>;

function create({ id, processes, options, rules, incarnation, reading }: AccrualInput): Accrual {
  const intervals = PersistentVector.of(firstGuess(options.firstEstimate));
  const peer: Peer = { suspected: false, newest: null, lastAt: reading.monotonic, intervals };
  const peers = Object.fromEntries(processes.filter((process) => process !== id).map((process) => [process, peer]));
  return { peers, options, life: incarnation, sent: 0, rules };
}

function start(state: Accrual, { id, seed, options, incarnation }: AccrualInput): Next {
  // Not all speak at the same moment.
  const phase = drawWithin(seed, `${id}/phase/${incarnation}`, [0, options.period]);
  return [state, [startTimer('period', phase), startTimer('check', options.check)]];
}

function sendHeartbeats(state: Accrual): Next {
  const sent = state.sent + 1;
  const sends = Object.keys(state.peers).map((to) => send(to, 'Heartbeat', { life: state.life, number: sent }));
  return [{ ...state, sent }, [...sends, startTimer('period', state.options.period)]];
}

/** The interval since the last heartbeat is learnt, and silence counts from here. */
function handleHeartbeat(state: Accrual, event: Extract<AccrualEvent, { type: 'Heartbeat' }>): Next {
  const { from, payload, reading } = event;
  const peer = state.peers[from];
  if (peer === undefined || !isNewer(payload, peer.newest)) return [state, []];
  const now = reading.monotonic;
  // From the start of this process to the first heartbeat is no interval between two of them.
  const intervals = peer.newest === null ? peer.intervals : peer.intervals.push(now - peer.lastAt);
  const next = withPeer(state, from, { ...peer, newest: payload, lastAt: now, intervals });
  return peer.suspected ? updateSuspicion(next, from, now) : [next, []];
}

/** φ of every peer is computed. */
function check(state: Accrual, { reading: { monotonic: now } }: Pick<AccrualEvent, 'reading'>): Next {
  const [next, effects] = Object.keys(state.peers).reduce<Next>(
    ([before, told], name) => {
      const [after, more] = updateSuspicion(learnSilence(before, name, now), name, now);
      return [after, [...told, ...more]];
    },
    [state, []],
  );
  return [next, [...effects, startTimer('check', state.options.check)]];
}

const rule = rulesOver(({ rules }: Accrual) => rules, {
  phi: ['number', 'the level of suspicion φ'],
  threshold: ['number', 'the threshold', ({ options }) => options.threshold],
  silence: ['time', 'the time since the last heartbeat'],
  mean: ['time', 'the usual gap between heartbeats, plus the acceptable pause'],
  samples: ['number', 'the option Samples', ({ options }) => options.samples],
});

export const ignoresSilence = rule('ignores-silence', {
  says: 'The silence so far is not stored as a gap.',
  source: 'Hayashibara et al. 2004, §4.2',
  is: 'true',
});

/** A detector that takes silence itself for an interval finds it more and more usual. */
function learnSilence(state: Accrual, name: ProcessId, now: Micros): Accrual {
  const peer = state.peers[name];
  if (peer === undefined || ignoresSilence(state)) return state;
  return withPeer(state, name, { ...peer, intervals: peer.intervals.push(now - peer.lastAt) });
}

export const suspects = rule('suspects', {
  says: 'It suspects the peer while φ is at the threshold or above.',
  source: 'Hayashibara et al. 2004, §4',
  facts: ['phi', 'threshold', 'silence', 'mean'],
  is: 'phi >= threshold',
});

function updateSuspicion(state: Accrual, name: ProcessId, now: Micros): Next {
  const peer = state.peers[name];
  if (peer === undefined) return [state, []];
  const elapsed = now - peer.lastAt;
  const { mean, deviation } = expectedOf(state, name);
  const level = phi(state.options.model, elapsed, { mean, deviation });
  const told = step('phi', {
    process: name,
    elapsed,
    mean: Math.round(mean),
    std: Math.round(deviation),
    phi: Math.round(level * 1000) / 1000,
  });
  // Rounded down, so that rounding never lifts φ to the threshold.
  const suspected = suspects(state, { phi: Math.floor(level * 1000) / 1000, silence: elapsed, mean: Math.round(mean) });
  if (suspected === peer.suspected) return [state, [told]];
  return [
    withPeer(state, name, { ...peer, suspected }),
    [told, step(suspected ? 'suspect' : 'trust', { process: name })],
  ];
}

export const windowSize = rule('window', {
  says: 'It takes the mean and the deviation of a set number of recent gaps.',
  source: 'Hayashibara et al. 2004, §4.2',
  facts: ['samples'],
  gives: 'number',
  is: 'samples',
});

/** How the heartbeats of a peer come, by the intervals that count. */
export function learntOf(state: Accrual, name: ProcessId): Distribution {
  const { peers, options } = state;
  const intervals = peers[name]?.intervals ?? PersistentVector.of(firstGuess(options.firstEstimate));
  const samples = Math.max(1, windowSize(state));
  const last = intervals.slice(Math.max(0, intervals.length - samples));
  return distributionOf(last, options.minDeviation);
}

/** The distribution that gives φ: the acceptable pause is added to the mean (Akka). */
export function expectedOf(state: Accrual, name: ProcessId): Distribution {
  const { mean, deviation } = learntOf(state, name);
  return { mean: mean + state.options.acceptablePause, deviation };
}

export const detector = reducer<Accrual, AccrualEvent>({
  id: 'accrual',
  create,
  start,
  on: { period: sendHeartbeats, check, Heartbeat: handleHeartbeat },
});

export function suspectsOf({ peers }: Accrual): readonly ProcessId[] {
  return Object.keys(peers).filter((name) => peers[name]?.suspected === true);
}

function withPeer(state: Accrual, name: ProcessId, peer: Peer): Accrual {
  return { ...state, peers: { ...state.peers, [name]: peer } };
}
