/** Truth and belief of a run as spans of time: what each process was, and what the others took it for. */

import type { EventId, ProcessId, Scan, Scenario, Trace, TrueTime } from '../toolkit.ts';

export interface Span<State> {
  readonly from: TrueTime;
  readonly until: TrueTime;
  readonly state: State;
}

export type Truth = 'up' | 'paused' | 'crashed';
/** `late`: it has crashed and is still trusted. `false`: it is suspected and has not crashed. `none`: the observer is down. */
export type Belief = 'up' | 'late' | 'down' | 'false' | 'none';

export interface SubjectSpans {
  readonly subject: ProcessId;
  readonly truth: readonly Span<Truth>[];
  readonly beliefs: readonly { readonly observer: ProcessId; readonly spans: readonly Span<Belief>[] }[];
}

const STATUS = new Map<string, Truth>([
  ['crash', 'crashed'],
  ['restart', 'up'],
  ['pause', 'paused'],
  ['resume', 'up'],
]);

/** In the order of the processes; every list of spans covers the time from 0 to `duration`. */
export function scanBeliefs({
  processes,
  duration,
}: Pick<Scenario, 'processes' | 'duration'>): Scan<readonly SubjectSpans[]> {
  const status = new Map<ProcessId, Truth>();
  const suspected = new Set<string>();
  const beliefOf = (observer: ProcessId, subject: ProcessId): Belief => {
    if (status.get(observer) === 'crashed') return 'none';
    const isDown = status.get(subject) === 'crashed';
    if (suspected.has(`${observer} ${subject}`)) return isDown ? 'down' : 'false';
    return isDown ? 'late' : 'up';
  };
  const subjects = processes.map((subject) => ({
    subject,
    truth: new Spans<Truth>('up'),
    beliefs: processes
      .filter((observer) => observer !== subject)
      .map((observer) => ({ observer, spans: new Spans<Belief>('up') })),
  }));
  const read = (trace: Trace, id: EventId) => {
    const process = trace.lanes[trace.lane(id)] ?? '';
    const now = STATUS.get(trace.kind(id));
    const step = opinionAt(trace, id);
    if (now !== undefined) status.set(process, now);
    else if (step === undefined) return;
    if (now === 'crashed') for (const subject of processes) suspected.delete(`${process} ${subject}`);
    const pair = `${process} ${step?.subject}`;
    if (step?.name === 'suspect') suspected.add(pair);
    if (step?.name === 'trust') suspected.delete(pair);
    for (const { subject, truth, beliefs } of subjects) {
      if (step !== undefined && step.subject !== subject) continue;
      truth.change(trace.at(id), status.get(subject) ?? 'up');
      for (const { observer, spans } of beliefs) spans.change(trace.at(id), beliefOf(observer, subject));
    }
  };
  const result = () => {
    return subjects.map(({ subject, truth, beliefs }) => ({
      subject,
      truth: truth.end(duration),
      beliefs: beliefs.map(({ observer, spans }) => ({ observer, spans: spans.end(duration) })),
    }));
  };
  return { read, result };
}

/** The `suspect` or `trust` step of any failure detector. */
export function opinionAt(
  trace: Trace,
  id: EventId,
): { readonly name: string; readonly subject: ProcessId } | undefined {
  const name = trace.kind(id) === 'step' ? trace.word(id) : '';
  const detail = name === 'suspect' || name === 'trust' ? trace.extra(id) : undefined;
  return detail instanceof Object && 'process' in detail ? { name, subject: String(detail.process) } : undefined;
}

/** Grows while one trace is read. */
class Spans<State> {
  readonly #done: Span<State>[] = [];
  #from = 0;
  #state: State;

  constructor(first: State) {
    this.#state = first;
  }

  change(at: TrueTime, state: State): void {
    if (state === this.#state) return;
    if (at > this.#from) this.#done.push({ from: this.#from, until: at, state: this.#state });
    this.#from = at;
    this.#state = state;
  }

  end(at: TrueTime): readonly Span<State>[] {
    return [...this.#done, { from: this.#from, until: Math.max(at, this.#from), state: this.#state }];
  }
}
