/** S1 asks, S2 answers. S1 gives up after 2d + r: the way there, the work, the way back. */
import type { OptionsOf, ProcessId, ProcessInput, Reaction } from '../../toolkit.ts';
import { chart, kind, msText, rulesOver } from '../../toolkit.ts';
import { type Collector, collector } from './collector.ts';
import { send, step, type TimingEvent } from './messages.ts';
import type { options } from './options.ts';

interface Exchange extends Collector {
  readonly asks: boolean;
  readonly answerer: ProcessId;
  /** Local µs between the end of one exchange and the next request. */
  readonly interval: number;
  /** Number of the last request; on stable storage, so that no number is used twice. */
  readonly request: number;
  readonly suspects: boolean;
}

type Input = ProcessInput<OptionsOf<typeof options>>;

/** Parts per million that a clock of a synchronous system may run fast: the timeout is longer by as much. */
const DRIFT_PPM = 200;
const MILLION = 1_000_000;
/** Longer than any run, µs. */
const MAX_TIMEOUT = 1e12;

function create({ id, processes, options: { interval, realTime }, rules, delayBound }: Input): Exchange {
  const [asker = id, answerer = id] = processes;
  const asks = id === asker;
  const heap = { hasJobs: realTime && !asks, garbage: 0, deferred: [] };
  return { ...heap, asks, answerer, interval, delayBound, rules, request: 0, suspects: false };
}

const rule = rulesOver(({ rules }: Exchange) => rules, {
  d: ['time', 'the longest delay of a message', ({ delayBound }) => delayBound],
  r: ['time', 'the longest time to answer', ({ delayBound }) => delayBound],
  reply: ['number', 'the request number in the reply'],
  request: ['number', 'the number of the last request', ({ request }) => request],
});

export const timeoutLength = rule('timeout', {
  says: 'It waits for the way there, the work, and the way back.',
  source: 'Dwork, Lynch, Stockmeyer 1988, §1',
  facts: ['d', 'r'],
  gives: 'time',
  is: '2 * d + r',
});

/** In local µs: as long on a clock that runs fast as the rule's time truly is, and 1 µs for what is rounded. */
export function timeoutOf(exchange: Exchange): number {
  const micros = Math.min(Math.max(timeoutLength(exchange), 0), MAX_TIMEOUT);
  return micros + Math.ceil((micros * DRIFT_PPM) / MILLION) + 1;
}

function ask(exchange: Exchange): Reaction<Exchange> {
  const { answerer: process } = exchange;
  const request = exchange.request + 1;
  return [{ ...exchange, request }, [step('ask', { process, request }), send(process, 'Request', { request })]];
}

function answer(exchange: Exchange, { from, payload }: TimingEvent): Reaction<Exchange> {
  return [exchange, [send(from, 'Reply', payload)]];
}

function suspect(exchange: Exchange): Reaction<Exchange> {
  const { answerer: process, request } = exchange;
  return [{ ...exchange, suspects: true }, [step('suspect', { process, request, timeout: timeoutOf(exchange) })]];
}

export const replyCounts = rule('reply-counts', {
  says: 'The reply belongs to its last request.',
  source: 'Lightcone',
  facts: ['reply', 'request'],
  is: 'reply = request',
});

/** Any reply to the last request, however late, shows that the process is up. */
function trust(exchange: Exchange, { payload }: TimingEvent): Reaction<Exchange> {
  if (!exchange.suspects || !replyCounts(exchange, { reply: payload.request })) return [exchange, []];
  return [{ ...exchange, suspects: false }, [step('trust', { process: exchange.answerer, ...payload })]];
}

export const timingProcess = chart<Exchange, TimingEvent>(create)({
  id: 'timing',
  delays: { interval: (state) => state.interval, timeout: timeoutOf },
  extensions: [collector],
  guards: {
    asks: (state) => state.asks,
    isAwaited: (state, { payload }: TimingEvent) => replyCounts(state, { reply: payload.request }),
  },
  actions: { ask, answer, trust, suspect },
  initial: 'starting',
  states: {
    starting: { always: [{ guard: 'asks', target: 'resting' }, { target: 'answering' }] },
    answering: { on: { Request: { actions: 'answer' } } },
    resting: {
      on: { Reply: { actions: 'trust' } },
      after: { interval: { target: 'waiting', actions: 'ask' } },
    },
    waiting: {
      on: { Reply: { guard: 'isAwaited', target: 'resting', actions: 'trust' } },
      after: { timeout: { target: 'suspecting', actions: 'suspect' } },
    },
    suspecting: {
      on: { Reply: { actions: 'trust' } },
      after: { interval: { target: 'waiting', actions: 'ask' } },
    },
  },
});

export const timingKind = kind({
  machine: timingProcess,
  extensionTimers: ['job', 'gcPause'],
  durable: ['request'],
  badge: ({ asks, answerer, request, suspects }) =>
    asks ? (suspects ? `${answerer} down?` : `request ${request}`) : 'answers',
  facts: [
    { label: 'timeout', micros: timeoutOf, unit: msText, when: ({ asks }) => asks },
    { field: 'request', label: 'last request', when: ({ asks }) => asks },
    { field: 'suspects' },
    ({ asks, answerer, suspects }) => (asks ? [{ name: `suspects ${answerer}`, value: suspects ? 'yes' : 'no' }] : []),
  ],
});
