/** One kind of process: its state, its rules, its handlers, and the chart that says when each applies. */
import { chart, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { type PingEvent, send } from './messages.ts';
import type { PingInput } from './options.ts';

export interface Pinger extends Pick<PingInput, 'options' | 'rules'> {
  /** The next process in the ring. */
  readonly next: ProcessId;
  /** The last round that it has begun. */
  readonly round: number;
  /** The rounds answered since its last start. */
  readonly answered: number;
}

function create({ id, processes, options, rules }: PingInput): Pinger {
  const next = processes[(processes.indexOf(id) + 1) % processes.length] ?? id;
  return { options, rules, next, round: 0, answered: 0 };
}

const rule = rulesOver(({ rules }: Pinger) => rules, {
  pong: ['number', 'the round in the pong'],
  round: ['number', 'the round of the last ping', ({ round }) => round],
});

export const pongCounts = rule('pong-counts', {
  says: 'The pong answers the last ping.',
  source: 'Lightcone',
  facts: ['pong', 'round'],
  is: 'pong = round',
});

export const keepsCount = rule('keeps-count', {
  says: 'The round stays on disk.',
  source: 'Lightcone',
  is: 'true',
});

function ping(state: Pinger): Reaction<Pinger> {
  const round = state.round + 1;
  return [{ ...state, round }, [send(state.next, 'Ping', { round })]];
}

function answer(state: Pinger, { from, payload }: PingEvent): Reaction<Pinger> {
  return [state, [send(from, 'Pong', payload)]];
}

function endsRound(state: Pinger, { from, payload }: PingEvent): boolean {
  return from === state.next && pongCounts(state, { pong: payload.round });
}

function rest(state: Pinger): Reaction<Pinger> {
  return [{ ...state, answered: state.answered + 1 }, []];
}

export const pinger = chart<Pinger, PingEvent>(create)({
  id: 'skeleton',
  delays: { interval: ({ options }) => options.interval },
  guards: { endsRound },
  actions: { ping, answer, rest },
  initial: 'resting',
  on: { Ping: { actions: 'answer' } },
  states: {
    resting: {
      after: { interval: { target: 'waiting', actions: 'ping' } },
    },
    waiting: {
      on: { Pong: { guard: 'endsRound', target: 'resting', actions: 'rest' } },
      after: { interval: { target: 'waiting', reenter: true, actions: 'ping' } },
    },
  },
});
