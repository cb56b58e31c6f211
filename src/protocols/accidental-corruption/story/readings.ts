/** The latest round: what each server sent, what arrived, and what the asker made of it. */
import { type ProcessId, present, type Trace } from '../../toolkit.ts';
import { type Correction, payloadAt, type Reason, stepAt, type Time } from '../algorithm/messages.ts';

export interface Answer {
  /** What the server's clock read, µs. */
  readonly sent: number;
  readonly message: Time;
  readonly correction?: Correction;
  readonly verdict: 'under way' | 'waits' | 'agrees' | 'outvoted' | 'unused' | Reason;
}

export interface Round {
  readonly answers: ReadonlyMap<ProcessId, Answer>;
  /** The time and its distance from true time, µs; null: no majority; undefined: not decided yet. */
  readonly accepted: { readonly time: number; readonly error: number } | null | undefined;
}

/** Events that are searched: many more than a round of eight processes has. */
const LOOKED_AT = 400;

export function lastRound(trace: Trace): Round {
  const answers = new Map<ProcessId, Answer>();
  const settle = (server: ProcessId, from: Answer['verdict'], verdict: Answer['verdict']) => {
    const answer = answers.get(server);
    if (answer?.verdict === from) answers.set(server, { ...answer, verdict });
  };
  let round: number | undefined;
  let accepted: Round['accepted'];
  for (let id = Math.max(0, trace.length - LOOKED_AT); id < trace.length; id += 1) {
    const isSend = trace.kind(id) === 'send';
    const [request, message, step] = [
      payloadAt('TimeRequest', trace, id),
      payloadAt('Time', trace, id),
      stepAt(trace, id),
    ];
    if (isSend && request !== undefined && request.round !== round) {
      answers.clear();
      [round, accepted] = [request.round, undefined];
    } else if (message !== undefined && message.round === round) {
      const server = present(trace.lanes[trace.from(id)], 'process of the lane');
      if (isSend && !answers.has(server)) answers.set(server, { sent: trace.clock(id), message, verdict: 'under way' });
      if (!isSend && accepted === undefined) settle(server, 'under way', 'waits');
    } else if (step?.name === 'correct') {
      const answer = answers.get(step.detail.server);
      if (answer) answers.set(step.detail.server, { ...answer, correction: step.detail });
    } else if (step?.name === 'reject') settle(step.detail.server, 'waits', step.detail.reason);
    else if (step?.name === 'outvote') settle(step.detail.server, 'waits', 'outvoted');
    else if (step?.name === 'undecided') accepted = null;
    else if (step?.name === 'accept') {
      const { time, servers } = step.detail;
      accepted = { time, error: time - step.at };
      for (const server of answers.keys()) settle(server, 'waits', servers.includes(server) ? 'agrees' : 'unused');
    }
  }
  return { answers, accepted };
}

export function serversWith(wanted: Answer['verdict'], { answers }: Round): readonly ProcessId[] {
  return [...answers].flatMap(([id, { verdict }]) => (verdict === wanted ? [id] : []));
}
