/** What each encoding has got wrong up to a moment, counted as the run goes on. */
import type { EventId, Scan, Trace } from '../../sim/define.ts';
import { type History, judge, noHistory } from './history.ts';
import type { SchemeId } from './messages.ts';
import { type Basis, stepAt } from './messages.ts';

export interface Write extends Basis {
  readonly event: EventId;
  readonly client: string;
}

export interface Tally {
  /** By key, in order. */
  readonly writes: ReadonlyMap<string, readonly Write[]>;
  readonly history: History;
  /** By encoding: writes that some replica dropped for nothing, and writes kept beside one that knew them. */
  readonly lost: Readonly<Record<SchemeId, ReadonlySet<string>>>;
  readonly falseSiblings: Readonly<Record<SchemeId, ReadonlySet<string>>>;
}

export function scanTally(): Scan<Tally> {
  const none = () => ({ dotted: new Set<string>(), server: new Set<string>(), client: new Set<string>() });
  const [lost, falseSiblings] = [none(), none()];
  const writes = new Map<string, Write[]>();
  let history = noHistory;
  const read = (trace: Trace, id: EventId) => {
    const step = stepAt(trace, id);
    if (step === undefined) return;
    if (step.name === 'basis') {
      const ofKey = writes.get(step.detail.key) ?? [];
      ofKey.push({ ...step.detail, event: id, client: step.process });
      writes.set(step.detail.key, ofKey);
    }
    const [next, mistakes] = judge(history, trace.seen(id));
    history = next;
    for (const { kind, scheme, id: write } of mistakes) (kind === 'lost' ? lost : falseSiblings)[scheme].add(write);
  };
  return { read, result: () => ({ writes, history, lost, falseSiblings }) };
}
