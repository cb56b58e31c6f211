/** What one process knows, and its rules as plain functions: state in, state and effects out. */
import type { OptionsOf, ProcessId, ProcessInput, Reaction } from '../../../core/sim/define.ts';
import { defineOptions, MS } from '../../../core/sim/define.ts';
import { type PingEvent, send } from './messages.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'How long a process rests after an answer, and how long it waits for one.',
    fallback: 100 * MS,
    perProcess: true,
  },
});

/** Immutable; what grows during a run must share structure (`core/base/persistent-vector.ts`), or each event copies it. */
export interface PingState {
  readonly id: ProcessId;
  /** Whom this process pings: the next one in the ring. */
  readonly next: ProcessId;
  /** Local µs between rounds. */
  readonly interval: number;
  /** Number of the last round begun. On stable storage; everything else is memory, and lost in a crash. */
  readonly round: number;
  /** Rounds answered since the last start. */
  readonly answered: number;
  readonly forgetsCount: boolean;
}

export type PingInput = ProcessInput<OptionsOf<typeof options>>;

/** At the start of a run, and again after every restart: then the `durable` fields get their stored values back. */
export function createState(input: PingInput): PingState {
  const { id, processes, flaws } = input;
  return {
    id,
    next: processes[(processes.indexOf(id) + 1) % processes.length] ?? id,
    interval: input.options.interval,
    round: 0,
    answered: 0,
    forgetsCount: flaws.includes('forget-count'),
  };
}

/** A new round: it counts before anybody hears of it. */
export function ping(state: PingState): Reaction<PingState> {
  const round = state.round + 1;
  return [{ ...state, round }, [send(state.next, 'Ping', { round })]];
}

export function answer(state: PingState, { from, payload }: PingEvent): Reaction<PingState> {
  return [state, [send(from, 'Pong', payload)]];
}

/** Late and duplicate answers belong to rounds that are over. */
export function endsRound({ round, next }: PingState, { from, payload }: PingEvent): boolean {
  return from === next && payload.round === round;
}

export function rest(state: PingState): Reaction<PingState> {
  return [{ ...state, answered: state.answered + 1 }, []];
}
