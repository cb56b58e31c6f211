/** A process that does job after job and measures each on both of its clocks, while its time of day is kept right. */
import type { ClockReading, ProcessId, ProcessInput, Reaction, WithReading } from '../../toolkit.ts';
import { reducer, rulesOver, startTimer, stepClock } from '../../toolkit.ts';
import { type Measured, type MeasureEvent, type Of, send, step } from './messages.ts';
import type { MeasureOptions } from './options.ts';

/** Rounds of one life of a process: the next life's begin above them. */
const ROUNDS_A_LIFE = 1_000_000;

export interface MeasureState extends Pick<ProcessInput<MeasureOptions>, 'options' | 'rules'> {
  /** Whom this process asks for the time; null for the first, which is asked. */
  readonly source: ProcessId | null;
  /** When the job under way began, and when the time was asked for last, on both clocks. */
  readonly began: ClockReading;
  readonly asked: ClockReading;
  readonly jobs: number;
  readonly last: Measured | undefined;
  readonly round: number;
}

type Next = Reaction<MeasureState>;

export const measureProcess = reducer<MeasureState, MeasureEvent>({
  id: 'monotonic',
  create: ({ id, processes, options, rules, incarnation, reading }: ProcessInput<MeasureOptions>) => {
    const [first = id] = processes;
    return {
      source: first === id ? null : first,
      options,
      began: reading,
      asked: reading,
      jobs: 0,
      last: undefined,
      round: incarnation * ROUNDS_A_LIFE,
      rules,
    };
  },
  start: (state) => {
    const polls = state.source === null ? [] : [startTimer('poll', state.options.poll)];
    return [state, [startTimer('job', state.options.job), ...polls]];
  },
  on: { job: measure, poll: askForTime, Request: reply, Reply: correct },
});

const rule = rulesOver(({ rules }: MeasureState) => rules, {
  monotonic: ['time', 'how far the monotonic clock has moved during the job'],
  wall: ['time', 'how far the time of day has moved during the job'],
  time: ['time', 'the time in the reply'],
  trip: ['time', 'the round trip'],
  clock: ['time', 'its time of day when the reply arrives'],
});

export const durationOf = rule('duration', {
  says: 'It measures the job with the clock that nobody sets.',
  source: 'Kleppmann, chapter 8, Monotonic versus time-of-day clocks',
  facts: ['monotonic', 'wall'],
  gives: 'time',
  is: 'monotonic',
});

/** One job is done and measured, the next one begins at once. */
function measure(state: MeasureState, { reading }: WithReading): Next {
  const { began, options } = state;
  const wall = reading.wall - began.wall;
  const monotonic = reading.monotonic - began.monotonic;
  const duration = durationOf(state, { monotonic, wall });
  const last: Measured = { wall, monotonic, duration, tooLong: duration > options.limit };
  return [
    { ...state, began: reading, jobs: state.jobs + 1, last },
    [step('measured', last), startTimer('job', options.job)],
  ];
}

function askForTime(state: MeasureState, { reading }: WithReading): Next {
  if (state.source === null) return [state, []];
  const round = state.round + 1;
  return [
    { ...state, round, asked: reading },
    [send(state.source, 'Request', { round }), startTimer('poll', state.options.poll)],
  ];
}

function reply(state: MeasureState, { from, payload, reading }: Of<'Request'>): Next {
  return [state, [send(from, 'Reply', { round: payload.round, time: reading.wall })]];
}

export const correctionOf = rule('correction', {
  says: 'It steps its time of day to the reply’s time plus half of the round trip.',
  source: 'Cristian 1989',
  facts: ['time', 'trip', 'clock'],
  gives: 'time',
  is: 'time + trip / 2 - clock',
});

function correct(state: MeasureState, { from, payload, reading }: Of<'Reply'>): Next {
  if (from !== state.source || payload.round !== state.round) return [state, []];
  const trip = reading.monotonic - state.asked.monotonic;
  const by = correctionOf(state, { time: payload.time, trip, clock: reading.wall });
  const adjusted = step('adjust', { by, mode: 'step' });
  // A second copy of the reply belongs to no round any more.
  return [{ ...state, round: state.round + 1 }, by === 0 ? [adjusted] : [adjusted, stepClock(by)]];
}
