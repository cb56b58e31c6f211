/** The client stands for many users: it sends at a steady rate, and waits for no answer. */
import { drawExponential, type Effect, type Reaction, reducer, startTimer } from '../../toolkit.ts';
import { BALANCER } from './cast.ts';
import { type Of, send, step } from './messages.ts';
import { type Input, SECOND } from './options.ts';

interface Sender {
  readonly rate: number;
  /** Only if arrivals are random. */
  readonly seed?: number;
  /** The number of the latest request. */
  readonly request: number;
}

/** Keeps the numbers after a restart apart from earlier ones. */
const REQUESTS_PER_LIFE = 1_000_000;

function startInterval({ rate, seed, request }: Sender): Effect {
  const mean = Math.round(SECOND / rate);
  return startTimer('interval', seed === undefined ? mean : drawExponential(seed, `arrival/${request}`, mean));
}

function ask(state: Sender): Reaction<Sender> {
  const request = state.request + 1;
  const next = { ...state, request };
  return [next, [step('ask', { request }), send(BALANCER, 'Request', { request }), startInterval(next)]];
}

export const sender = reducer<Sender, Of<'Reply'> | { readonly type: 'interval' }>({
  id: 'sending',
  create: ({ options, incarnation, model, seed }: Input) => ({
    rate: options.rate,
    request: incarnation * REQUESTS_PER_LIFE,
    ...(model?.arrivals === 'random' && { seed }),
  }),
  start: (state) => [state, [startInterval(state)]],
  on: { interval: ask, Reply: (state, { payload }) => [state, [step('answered', payload)]] },
});
