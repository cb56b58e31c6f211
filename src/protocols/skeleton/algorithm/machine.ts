/**
 * One process as a statechart: roles are its states, timers are `after`, what it does are named actions.
 * Guards and targets stand here, arithmetic in `state.ts`. The statechart view draws this very machine, and the kernel
 * records each change of its state as a change of role.
 */
import { chart } from '../../../core/sim/define.ts';
import type { PingEvent } from './messages.ts';
import { answer, createState, endsRound, type PingState, ping, rest } from './state.ts';

export const pinger = chart<PingState, PingEvent>(createState)({
  id: 'skeleton',
  // Local µs: the kernel turns them into true time through the process's own clock.
  // A delay that is a matter of chance is drawn by address: `drawWithin(seed, `${id}/interval/${round}`, range)`.
  delays: { interval: (state) => state.interval },
  guards: { endsRound },
  actions: { ping, answer, rest },
  initial: 'resting',
  // Whatever it waits for, a process answers.
  on: { Ping: { actions: 'answer' } },
  states: {
    resting: {
      after: { interval: { target: 'waiting', actions: 'ping' } },
    },
    waiting: {
      on: { Pong: { guard: 'endsRound', target: 'resting', actions: 'rest' } },
      // No answer in time: the round is given up for the next one.
      after: { interval: { target: 'waiting', reenter: true, actions: 'ping' } },
    },
  },
});
