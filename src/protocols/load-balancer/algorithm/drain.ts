/** The balancer treats a GC pause as planned downtime: it moves the load away, and then lets the server collect. */
import { andThen, cancelTimer, type ProcessId, type Reaction, rulesOver, startTimer } from '../../toolkit.ts';
import { BLADE } from './heap.ts';
import { send, step } from './messages.ts';
import type { Settings } from './options.ts';
import { backendOf, type Pool, withBackend } from './policy.ts';

const rule = rulesOver(({ rules }: Settings) => rules, {
  away: ['number', 'the servers that it drains, or has told to collect'],
  unanswered: ['number', 'the unanswered requests at this server'],
});

export const mayDrain = rule('may-drain', {
  says: 'No other server is away for a GC pause.',
  source: `${BLADE}; the limit is ours`,
  facts: ['away'],
  is: 'away = 0',
});

export function beginDrain<State extends Pool>(state: State, server: ProcessId): Reaction<State> {
  const { drain, unanswered } = backendOf(state, server);
  const away = state.backends.filter((one) => one.drain !== null).length;
  if (drain !== null || !mayDrain(state, { away })) return [state, []];
  return andThen<State>(
    [withBackend(state, server, { drain: 'draining' }), [step('drain', { server, unanswered })]],
    (now) => collectIfDrained(now, server),
  );
}

export const isDrained = rule('is-drained', {
  says: 'Once the server has no unanswered requests, the balancer tells it to collect.',
  source: BLADE,
  facts: ['unanswered'],
  is: 'unanswered = 0',
});

/** The timer keeps a lost message or a crash from blocking the other servers' turns. */
export function collectIfDrained<State extends Pool>(state: State, server: ProcessId): Reaction<State> {
  const { drain, unanswered } = backendOf(state, server);
  if (drain !== 'draining' || !isDrained(state, { unanswered })) return [state, []];
  const { gcPause, timeout } = state.options;
  return [
    withBackend(state, server, { drain: 'collecting' }),
    [send(server, 'Collect', null), startTimer('gcTimeout', gcPause + timeout, { server }, server)],
  ];
}

export function endDrain<State extends Pool>(state: State, server: ProcessId, isReported: boolean): Reaction<State> {
  if (backendOf(state, server).drain === null) return [state, []];
  return [
    withBackend(state, server, { drain: null }),
    [cancelTimer('gcTimeout', server), step('undrain', { server, isReported })],
  ];
}
