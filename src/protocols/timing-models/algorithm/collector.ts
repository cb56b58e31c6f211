/** A server whose background jobs leave garbage. It answers at once, except during a pause that collects the garbage. */
import { chartExtension, MS, type Reaction, type RuleChanges, rulesOver, startTimer } from '../../toolkit.ts';
import { send, step, type TimingEvent } from './messages.ts';

/** These costs are ours. The fixed part of a pause is why many short pauses cost more than one long pause. */
export const JOB_TIME = 10 * MS;
const PAUSE_FIXED = 6 * MS;
const PAUSE_PER_JOB = 1 * MS;
const HEAP_JOBS = 100;

export interface Collector {
  readonly hasJobs: boolean;
  /** The longest delay that the model allows, µs. */
  readonly delayBound: number;
  readonly rules: RuleChanges;
  /** In jobs. */
  readonly garbage: number;
  /** The requests that have arrived during this pause. */
  readonly deferred: readonly TimingEvent[];
}

type Next = Reaction<Collector>;

const rule = rulesOver(({ rules }: Collector) => rules, {
  pause: ['time', 'how long a pause would take after one more job', ({ garbage }) => pauseFor(garbage + 1)],
  r: ['time', 'the longest time to answer', ({ delayBound }) => delayBound],
});

export const collectsEarly = rule('collects-early', {
  says: 'After one more job, a pause would take r or longer.',
  source: 'Kleppmann, chapter 8; the collector is ours',
  facts: ['pause', 'r'],
  is: 'pause >= r',
});

export function pauseFor(garbage: number): number {
  return PAUSE_FIXED + garbage * PAUSE_PER_JOB;
}

/** Whether a pause follows the job that is ending. */
function mustCollect(state: Collector): boolean {
  const garbage = state.garbage + 1;
  return garbage >= HEAP_JOBS || collectsEarly({ ...state, garbage });
}

function beginPause(state: Collector): Next {
  const { garbage } = state;
  const length = pauseFor(garbage);
  return [state, [step('collect', { garbage, length }), startTimer('gcPause', length)]];
}

function endPause(state: Collector): Next {
  const replies = state.deferred.map(({ from, payload }) => send(from, 'Reply', payload));
  return [{ ...state, garbage: 0, deferred: [] }, [step('collected', { waiting: replies.length }), ...replies]];
}

export const collector = chartExtension<
  Collector,
  TimingEvent | { readonly type: 'job' } | { readonly type: 'gcPause' }
>('gc')({
  guards: { hasJobs: (state) => state.hasJobs, mustCollect },
  actions: {
    beginJob: (state): Next => [state, [startTimer('job', JOB_TIME)]],
    endJob: (state): Next => [{ ...state, garbage: state.garbage + 1 }, [step('finish-job', {})]],
    defer: (state, event: TimingEvent): Next => [
      { ...state, deferred: [...state.deferred, event] },
      [step('defer', event.payload)],
    ],
    beginPause,
    endPause,
  },
  states: {
    starting: { always: { guard: 'hasJobs', target: 'answering', actions: 'beginJob' } },
    answering: {
      on: {
        job: [
          { guard: 'mustCollect', target: 'collecting', actions: ['endJob', 'beginPause'] },
          { actions: ['endJob', 'beginJob'] },
        ],
      },
    },
    collecting: {
      on: { Request: { actions: 'defer' }, gcPause: { target: 'answering', actions: ['endPause', 'beginJob'] } },
    },
  },
});
