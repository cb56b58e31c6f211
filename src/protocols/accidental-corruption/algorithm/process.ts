/** The first process asks all others for the time and believes what survives three tests: checksum, range, majority. */
import { type ProcessId, type Reaction, reducer, startTimer } from '../../../core/sim/define.ts';
import { agree, type Offer } from './agree.ts';
import { checksumOf, type Of, type Reason, send, step, type TimeEvent } from './messages.ts';
import type { TimeInput } from './options.ts';

/** Rounds between two restarts at most. */
const ROUNDS = 1_000_000;

export interface TimeState {
  /** Whom it asks; nobody: it is a server itself. */
  readonly servers: readonly ProcessId[];
  readonly options: TimeInput['options'];
  readonly trustsFirst: boolean;
  readonly round: number;
  readonly isCollecting: boolean;
  /** Monotonic reading at the beginning of the round. */
  readonly askedAt: number;
  /** Answers of the round, in order of their arrival; at most one a server. */
  readonly offers: readonly Offer[];
  readonly accepted: number | undefined;
}

type Next = Reaction<TimeState>;

export const timeProcess = reducer<TimeState, TimeEvent>({
  id: 'accidental-corruption',
  create: ({ id, processes, options, flaws, incarnation }: TimeInput) => {
    const [asker, ...servers] = processes;
    return {
      servers: id === asker ? servers : [],
      options,
      trustsFirst: flaws.includes('trust-the-first-server'),
      round: incarnation * ROUNDS,
      isCollecting: false,
      askedAt: 0,
      offers: [],
      accepted: undefined,
    };
  },
  start: (state, { id, processes: [asker] }) => [
    state,
    id === asker ? [startTimer('interval', state.options.interval)] : [],
  ],
  on: { interval: askAll, timeout: decide, TimeRequest: tellTime, Time: check },
});

function askAll(state: TimeState, { reading }: TimeEvent): Next {
  const round = state.round + 1;
  const requests = state.servers.map((to) => send(to, 'TimeRequest', { round }));
  return [
    { ...state, round, isCollecting: true, askedAt: reading.monotonic, offers: [] },
    [...requests, startTimer('timeout', state.options.timeout)],
  ];
}

function tellTime(state: TimeState, { from, payload: { round }, reading }: Of<'TimeRequest'>): Next {
  const time = reading.wall;
  return [state, [send(from, 'Time', { round, time, checksum: checksumOf(round, time) })]];
}

/** The first two tests: is it what was sent, and can it be a time at all? */
function check(state: TimeState, { from, payload, reading }: Of<'Time'>): Next {
  const { round, time, checksum } = payload;
  const isLate = !state.isCollecting || round !== state.round;
  if (isLate || state.offers.some(({ server }) => server === from)) return [state, []];
  const reject = (reason: Reason): Next => [state, [step('reject', { server: from, reason, time })]];
  if (checksum !== checksumOf(round, time)) return reject('checksum');
  if (Math.abs(time - reading.wall) > state.options.plausible) return reject('range');
  // The server read its clock at some moment since the request was sent.
  const offer = { server: from, low: time - reading.monotonic, high: time - state.askedAt };
  return [{ ...state, offers: [...state.offers, offer] }, []];
}

/** The third test: a majority of the servers that were asked. */
function decide(before: TimeState, { reading }: TimeEvent): Next {
  const { offers, servers, trustsFirst, options } = before;
  const state = { ...before, isCollecting: false };
  const rest = startTimer('interval', options.interval);
  const agreed = trustsFirst ? agree(offers.slice(0, 1), 1) : agree(offers, servers.length);
  if (agreed === undefined) return [state, [step('undecided', { answers: offers.length }), rest]];
  const { agreeing, bound, offset } = agreed;
  const outvoted = trustsFirst ? [] : offers.filter(({ server }) => !agreeing.includes(server));
  const time = offset + reading.monotonic;
  return [
    { ...state, accepted: time },
    [
      ...outvoted.map(({ server }) => step('outvote', { server })),
      step('accept', { time, bound, servers: agreeing }),
      rest,
    ],
  ];
}
