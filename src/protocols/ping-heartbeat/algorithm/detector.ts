/**
 * A failure detector: silence for one timeout is taken for a crash, and taken back when the silence ends
 * (Chandra & Toueg 1996, §1 and figure 10). Heartbeats are pushed, pings pull an answer.
 */
import type { Effect, Micros, ProcessId, Reaction, Snapshot } from '../../toolkit.ts';
import { cancelTimer, drawWithin, reducer, rulesOver, startTimer, stateOf } from '../../toolkit.ts';
import { type DetectorEvent, type Of, send, step } from './messages.ts';
import type { DetectorInput } from './options.ts';

interface Peer {
  readonly suspected: boolean;
  /** The suspicion began with a crash notice. */
  readonly announced: boolean;
  /** Heartbeats or answers that came since this process started. */
  readonly arrivals: number;
  /** Rounds of pings that wait for their answer, ascending; at most timeout ÷ period of them. */
  readonly unanswered: readonly number[];
}

export interface Detector
  extends Pick<DetectorInput, 'rules'>,
    Pick<DetectorInput['options'], 'crashNotice' | 'crashOf'> {
  readonly peers: Readonly<Record<ProcessId, Peer>>;
  readonly style: 'heartbeat' | 'ping';
  /** Local µs. */
  readonly period: Micros;
  readonly timeout: Micros;
  /** How often it had started before. */
  readonly life: number;
  /** Rounds of pings or heartbeats sent since the start. */
  readonly round: number;
}

type Next = Reaction<Detector>;

/** Suspicions are memory: after a restart everybody is trusted until silence says otherwise. */
function create({ id, processes, options, rules, incarnation }: DetectorInput): Detector {
  const { style, period, timeout, crashNotice, crashOf } = options;
  const names = processes.filter((process) => process !== id);
  const unknown = { suspected: false, announced: false, arrivals: 0, unanswered: [] };
  const peers = Object.fromEntries(names.map((name) => [name, unknown]));
  return { peers, style, period, timeout, crashNotice, crashOf, life: incarnation, round: 0, rules };
}

const SOURCE = 'Chandra & Toueg 1996, figure 10';

const rule = rulesOver(({ rules }: Detector) => rules, {
  ping: ['number', 'the round of the unanswered ping'],
  pong: ['number', 'the round in the pong'],
});

export const timesUnheard = rule('times-unheard', {
  says: 'A timeout also runs for a peer that it has never heard from.',
  source: SOURCE,
  is: 'true',
});

function timedPeers(state: Detector): readonly ProcessId[] {
  return Object.keys(state.peers).filter((name) => hasHeard(state, name) || timesUnheard(state));
}

function start(state: Detector, { id, seed, incarnation }: DetectorInput): Next {
  // Not all speak at the same moment.
  const phase = drawWithin(seed, `${id}/phase/${incarnation}`, [0, state.period]);
  // Where heartbeats are awaited, silence counts from the start on; a ping starts its own timeout.
  const awaited = state.style === 'heartbeat' ? timedPeers(state) : [];
  return [state, [startTimer('period', phase), ...awaited.map((name) => startTimeout(state, name))]];
}

/** The period is over: everybody gets a heartbeat or a ping. */
function speak(state: Detector): Next {
  const { style, life, period } = state;
  const round = state.round + 1;
  const names = Object.keys(state.peers);
  const next = startTimer('period', period);
  // Asked in both styles, because the decision at the first start is not recorded.
  const timed = timedPeers(state);
  if (style === 'heartbeat')
    return [{ ...state, round }, [...names.map((to) => send(to, 'Heartbeat', { number: round })), next]];
  const peers = Object.fromEntries(
    Object.entries(state.peers).map(([name, peer]) => [name, { ...peer, unanswered: [...peer.unanswered, round] }]),
  );
  const pings = names.flatMap((to) => [
    send(to, 'Ping', { life, round }),
    ...(timed.includes(to) ? [startTimeout(state, to, round)] : []),
  ]);
  return [{ ...state, round, peers }, [...pings, next]];
}

export const restartsTimeout = rule('restarts-timeout', {
  says: 'The running timeout for its sender begins anew.',
  source: SOURCE,
  is: 'true',
});

function handleHeartbeat(state: Detector, { from }: Of<'Heartbeat'>): Next {
  const isRunning = hasHeard(state, from) && state.peers[from]?.suspected === false;
  return handleSignOfLife(state, from, isRunning && !restartsTimeout(state) ? [] : [startTimeout(state, from)]);
}

export const pongSettles = rule('pong-settles', {
  says: 'The pong ends the timeouts of its own ping and of earlier ones.',
  source: 'Lightcone',
  facts: ['ping', 'pong'],
  is: 'ping <= pong',
});

/** The answer to a ping from before a crash is a sign of life and settles nothing. */
function handlePong(state: Detector, { from, payload }: Of<'Pong'>): Next {
  const open = state.peers[from]?.unanswered ?? [];
  const settled = open.filter(
    (ping) => payload.life === state.life && pongSettles(state, { ping, pong: payload.round }),
  );
  const unanswered = open.filter((ping) => !settled.includes(ping));
  const cancels = settled.map((round) => cancelTimer('timeout', timerKey(from, round)));
  return handleSignOfLife(withPeer(state, from, { unanswered }), from, cancels);
}

export const trustsAgain = rule('trusts-again', { says: 'It withdraws the suspicion.', source: SOURCE, is: 'true' });

function handleSignOfLife(state: Detector, from: ProcessId, effects: readonly Effect[]): Next {
  const peer = state.peers[from];
  if (peer === undefined) return [state, []];
  const suspected = peer.suspected && !trustsAgain(state);
  const next = withPeer(state, from, {
    suspected,
    announced: suspected && peer.announced,
    arrivals: peer.arrivals + 1,
  });
  return [next, peer.suspected && !suspected ? [...effects, step('trust', { process: from })] : effects];
}

const NOTICE_SOURCE = 'Kleppmann 2017, ch. 8, Detecting faults';

export const believesNotice = rule('believes-notice', {
  says: 'It suspects that peer at once, without waiting for the timeout.',
  source: NOTICE_SOURCE,
  is: 'true',
});

/** The timeouts run on: a heartbeat from before the crash may still arrive, and end the suspicion. */
function handleNotice(state: Detector, { from }: Of<'CrashNotice'>): Next {
  if (state.peers[from]?.suspected !== false || !believesNotice(state)) return [state, []];
  return [
    withPeer(state, from, { suspected: true, announced: true }),
    [step('suspect', { process: from, announced: true })],
  ];
}

export function sendsAtCrash(snapshot: Snapshot): readonly Effect[] {
  const state = stateOf(detector, snapshot);
  if (!state?.crashNotice || state.crashOf === 'machine') return [];
  return Object.keys(state.peers).map((to) => send(to, 'CrashNotice', {}));
}

export const keepsTimeout = rule('keeps-timeout', {
  says: 'It still suspects the peer: a notice can be lost, and a dead machine sends none.',
  source: NOTICE_SOURCE,
  is: 'true',
});

/** Silence for a whole timeout. */
function handleTimeout(state: Detector, { peer: name, round }: Of<'timeout'>): Next {
  const peer = state.peers[name];
  if (peer === undefined) return [state, []];
  const unanswered = peer.unanswered.filter((other) => other !== round);
  if (state.crashNotice && !peer.suspected && !keepsTimeout(state)) return [withPeer(state, name, { unanswered }), []];
  const next = withPeer(state, name, { suspected: true, unanswered });
  return [next, peer.suspected ? [] : [step('suspect', { process: name })]];
}

export const detector = reducer<Detector, DetectorEvent>({
  id: 'detector',
  create,
  start,
  on: {
    period: speak,
    timeout: handleTimeout,
    Heartbeat: handleHeartbeat,
    Ping: (state, { from, payload }) => [state, [send(from, 'Pong', payload)]],
    Pong: handlePong,
    CrashNotice: handleNotice,
  },
});

export function suspectsOf({ peers }: Detector): readonly ProcessId[] {
  return Object.keys(peers).filter((name) => peers[name]?.suspected === true);
}

function hasHeard({ peers }: Detector, name: ProcessId): boolean {
  return (peers[name]?.arrivals ?? 0) > 0;
}

function withPeer(state: Detector, name: ProcessId, change: Partial<Peer>): Detector {
  const peer = state.peers[name];
  return peer === undefined ? state : { ...state, peers: { ...state.peers, [name]: { ...peer, ...change } } };
}

/** One timer for the heartbeats of a peer (round 0), one for each ping. */
function startTimeout({ timeout }: Detector, peer: ProcessId, round = 0): Effect {
  return startTimer('timeout', timeout, { peer, round }, timerKey(peer, round));
}

function timerKey(peer: ProcessId, round: number): string {
  return `${peer}/${round}`;
}
