/** A server measures its clock against the others, and stops if it has strayed (CockroachDB, pkg/rpc/clock_offset.go). */

import { NO_REQUESTS } from '../../common/request-queue.ts';
import type { Micros, Reaction, WithReading } from '../../toolkit.ts';
import { cancelTimer, chartExtension, rulesOver, startTimer } from '../../toolkit.ts';
import { type Of, type ServerEvent, send, step } from './messages.ts';
import type { TruetimeOptions } from './options.ts';
import type { ServerState } from './state.ts';

type Event = ServerEvent | ({ readonly type: 'checkInterval' } & WithReading);
type Next = Reaction<ServerState>;

const SOURCE = 'After CockroachDB, clock_offset.go';
/** A measurement counts for this many check intervals, so that a silent peer does not count for ever. */
const KEPT_INTERVALS = 2;

const checking = {
  always: { guard: 'hasStopped', target: 'stopped' },
  on: {
    checkInterval: { actions: 'probeClocks' },
    ClockProbe: { actions: 'tellTime' },
    ClockReply: { actions: 'checkOffset' },
  },
} as const;

export const offsetCheck = chartExtension<ServerState, Event>('offsetCheck')({
  guards: { hasStopped: (state) => state.hasStopped },
  actions: { probeClocks, tellTime, checkOffset },
  states: { serving: checking, waiting: checking, stopped: {} },
});

/** Commit wait covers clocks that are 2ε apart. At 80 % of that, a drifting clock is found before it does harm. */
export function offsetLimit({ epsilon }: TruetimeOptions): Micros {
  return Math.floor((2 * epsilon * 4) / 5);
}

function probeClocks(state: ServerState, { reading }: WithReading): Next {
  const probes = state.peers.map((peer) => send(peer, 'ClockProbe', { sent: reading.monotonic }));
  return [state, [...probes, startTimer('checkInterval', state.options.checkInterval)]];
}

function tellTime(state: ServerState, { from, payload, reading }: Of<'ClockProbe'>): Next {
  return [state, [send(from, 'ClockReply', { sent: payload.sent, wall: reading.wall })]];
}

const rule = rulesOver(({ rules }: ServerState) => rules, {
  offset: ['time', 'the measured distance between the two clocks'],
  uncertainty: ['time', 'half the round trip of the probe'],
  limit: ['time', '80 % of 2ε', ({ options }) => offsetLimit(options)],
  far: ['number', 'the servers whose clocks are too far from its own', ({ far }) => far.length],
  servers: ['number', 'all servers, this one included', ({ peers }) => peers.length + 1],
});

export const isTooFar = rule('too-far', {
  says: 'The other clock is too far away if the offset exceeds the limit, even after allowing for the network delay.',
  source: SOURCE,
  facts: ['offset', 'uncertainty', 'limit'],
  is: 'offset - uncertainty > limit',
});

export const mustStop = rule('must-stop', {
  says: 'The server stops if its clock is too far from at least half of all servers.',
  source: SOURCE,
  facts: ['far', 'servers'],
  is: '2 * far >= servers',
});

/** The peer has read its clock at some time in the round trip. The middle is off by at most half of it. */
function checkOffset(before: ServerState, { from, payload, reading }: Of<'ClockReply'>): Next {
  const now = reading.monotonic;
  const uncertainty = Math.ceil((now - payload.sent) / 2);
  const offset = reading.wall - uncertainty - payload.wall;
  const kept = before.far.filter(
    ({ peer, at }) => peer !== from && now - at < KEPT_INTERVALS * before.options.checkInterval,
  );
  const isFar = isTooFar(before, { offset: Math.abs(offset), uncertainty });
  const state = { ...before, far: isFar ? [...kept, { peer: from, offset, at: now }] : kept };
  return mustStop(state) ? stop(state) : [state, []];
}

/** Like a process that exits, it drops its requests, and is silent until a restart. */
function stop(state: ServerState): Next {
  const far = state.far.map(({ peer, offset }) => ({ peer, offset }));
  return [
    { ...state, ...NO_REQUESTS, pending: null, hasStopped: true },
    [step('stop', { far }), cancelTimer('checkInterval'), cancelTimer('safeInterval')],
  ];
}
