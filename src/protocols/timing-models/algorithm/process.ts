/** S1 asks, S2 answers. S1 gives up after 2d + r: the way there, the work, the way back. */
import { msText } from '../../../core/base/words.ts';
import type { OptionsOf, ProcessId, ProcessInput, Reaction } from '../../../core/sim/define.ts';
import { chart, defineOptions, kind, MS } from '../../../core/sim/define.ts';
import { send, step, type TimingEvent } from './messages.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'How long S1 waits after a reply before it sends the next request.',
    fallback: 50 * MS,
  },
});

interface Exchange {
  readonly asks: boolean;
  readonly answerer: ProcessId;
  /** Local µs between the end of one exchange and the next request. */
  readonly interval: number;
  /** 2d + r, µs: where delays have a bound no reply takes longer. */
  readonly bound: number;
  /** Local µs after which no reply is taken for a crash. */
  readonly timeout: number;
  /** Number of the last request; on stable storage, so that no number is used twice. */
  readonly request: number;
  readonly suspects: boolean;
}

type Input = ProcessInput<OptionsOf<typeof options>>;

/** Parts per million that a clock of a synchronous system may run fast: the timeout is longer by as much. */
const DRIFT_PPM = 200;
const MILLION = 1_000_000;

function create({ id, processes, options, flaws, delayBound }: Input): Exchange {
  const [asker = id, answerer = id] = processes;
  const work = delayBound; // a process stands still no longer than a message may take
  const bound = 2 * delayBound + work;
  return {
    asks: id === asker,
    answerer,
    interval: options.interval,
    bound,
    timeout: lengthened(flaws.includes('forget-the-way-back') ? delayBound + work : bound),
    request: 0,
    suspects: false,
  };
}

/** As long on a clock that runs fast as the given time truly is, and 1 µs for what is rounded. */
function lengthened(micros: number): number {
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
  const { answerer: process, request, timeout } = exchange;
  return [{ ...exchange, suspects: true }, [step('suspect', { process, request, timeout })]];
}

/** Any reply to the last request, however late, shows that the process is up. */
function trust(exchange: Exchange, { payload }: TimingEvent): Reaction<Exchange> {
  if (!exchange.suspects || payload.request !== exchange.request) return [exchange, []];
  return [{ ...exchange, suspects: false }, [step('trust', { process: exchange.answerer, ...payload })]];
}

export const timingProcess = chart<Exchange, TimingEvent>(create)({
  id: 'timing',
  delays: { interval: (state) => state.interval, timeout: (state) => state.timeout },
  guards: {
    asks: (state) => state.asks,
    isAwaited: (state, event: TimingEvent) => event.payload.request === state.request,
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
  durable: ['request'],
  describe: ({ asks, answerer, timeout, request, suspects }) => ({
    badge: !asks ? 'answers' : suspects ? `${answerer} down?` : `request ${request}`,
    facts: asks
      ? [
          { name: 'timeout 2d + r', value: `${msText(timeout)}` },
          { name: 'last request', value: String(request), stable: true },
          { name: `suspects ${answerer}`, value: suspects ? 'yes' : 'no' },
        ]
      : [],
  }),
});
