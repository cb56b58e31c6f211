/** Round by round: which times each answer allows, against true time, and what the asker made of it. */
import type { EventId, ProcessId, Scan, Trace, TrueTime } from '../../sim/define.ts';
import { payloadAt, type Reason, stepAt } from './messages.ts';

export type Verdict = 'waits' | 'agrees' | 'outvoted' | 'unused' | Reason;

export interface Answer {
  readonly event: EventId;
  /** The time it allows at the moment when it came, less true time, µs: the server read its clock since the request. */
  readonly low: number;
  readonly high: number;
  /** What the server's clock read, and what arrived, µs. */
  readonly sent: number;
  readonly received: number;
  readonly verdict: Verdict;
}

export interface Round {
  readonly at: TrueTime;
  readonly answers: ReadonlyMap<ProcessId, Answer>;
  /** What was accepted, how far from true time, µs; null: no majority; undefined: not decided yet. */
  readonly accepted: { readonly event: EventId; readonly error: number } | null | undefined;
}

interface Draft extends Round {
  readonly round: number;
  readonly answers: Map<ProcessId, Answer>;
  accepted: Round['accepted'];
}

/** In the order in which they began. */
export function scanRounds(): Scan<readonly Round[]> {
  const rounds: Draft[] = [];
  const read = (trace: Trace, id: EventId) => {
    const now = rounds.at(-1);
    const request = trace.kind(id) === 'send' ? payloadAt('TimeRequest', trace, id) : undefined;
    if (request !== undefined && request.round !== now?.round)
      rounds.push({ round: request.round, at: trace.at(id), answers: new Map(), accepted: undefined });
    if (now === undefined) return;
    const time = trace.kind(id) === 'receive' ? payloadAt('Time', trace, id) : undefined;
    const server = trace.lanes[trace.from(id)] ?? '';
    if (time?.round === now.round && now.accepted === undefined && !now.answers.has(server))
      now.answers.set(server, {
        event: id,
        low: time.time - trace.at(id),
        high: time.time - now.at,
        sent: trace.clock(trace.cause(id)),
        received: time.time,
        verdict: 'waits',
      });
    judge(now, stepAt(trace, id));
  };
  return { read, result: () => [...rounds] };
}

function judge(round: Draft, step: ReturnType<typeof stepAt>): void {
  const { answers } = round;
  const settle = (server: ProcessId, verdict: Verdict) => {
    const answer = answers.get(server);
    if (answer !== undefined) answers.set(server, { ...answer, verdict });
  };
  switch (step?.name) {
    case 'reject':
      return settle(step.detail.server, step.detail.reason);
    case 'outvote':
      return settle(step.detail.server, 'outvoted');
    case 'undecided':
      round.accepted = null;
      return;
    case 'accept':
      round.accepted = { event: step.id, error: step.detail.time - step.at };
      for (const [server, { verdict }] of [...answers])
        if (verdict === 'waits') settle(server, step.detail.servers.includes(server) ? 'agrees' : 'unused');
      return;
    default:
  }
}
