/** The client stands for many users: it sends at a steady rate, and waits for no answer. */
import { type Effect, type Reaction, reducer, startTimer } from '../../../core/sim/define.ts';
import { BALANCER } from './cast.ts';
import { type Of, send, step } from './messages.ts';
import { type Input, SECOND } from './options.ts';

interface Sender {
  readonly rate: number;
  /** The number of the latest request. */
  readonly request: number;
}

/** Keeps the numbers after a restart apart from earlier ones. */
const REQUESTS_PER_LIFE = 1_000_000;

function startInterval({ rate }: Sender): Effect {
  return startTimer('interval', Math.round(SECOND / rate));
}

function ask(state: Sender): Reaction<Sender> {
  const request = state.request + 1;
  return [
    { ...state, request },
    [step('ask', { request }), send(BALANCER, 'Request', { request }), startInterval(state)],
  ];
}

export const sender = reducer<Sender, Of<'Reply'> | { readonly type: 'interval' }>({
  id: 'sending',
  create: ({ options, incarnation }: Input) => ({ rate: options.rate, request: incarnation * REQUESTS_PER_LIFE }),
  start: (state) => [state, [startInterval(state)]],
  on: { interval: ask, Reply: (state, { payload }) => [state, [step('answered', payload)]] },
});
