/** What each encoding has got wrong up to a moment, counted as the run goes on. */

import type { SchemeId } from '../../../src/protocols/dvv/algorithm/messages.ts';
import { stepAt } from '../../../src/protocols/dvv/algorithm/messages.ts';
import { type History, judge, noHistory } from '../../../src/protocols/dvv/claims/history.ts';
import type { EventId, Scan, Trace } from '../../../src/protocols/toolkit.ts';

export interface Tally {
  readonly history: History;
  /** By encoding: writes that some replica dropped for nothing, and writes kept beside one that knew them. */
  readonly lost: Readonly<Record<SchemeId, ReadonlySet<string>>>;
  readonly falseSiblings: Readonly<Record<SchemeId, ReadonlySet<string>>>;
}

export function scanTally(): Scan<Tally> {
  const none = () => ({ dotted: new Set<string>(), server: new Set<string>(), client: new Set<string>() });
  const [lost, falseSiblings] = [none(), none()];
  let history = noHistory;
  const read = (trace: Trace, id: EventId) => {
    if (stepAt(trace, id) === undefined) return;
    const [next, mistakes] = judge(history, trace.seen(id));
    history = next;
    for (const { kind, scheme, id: write } of mistakes) (kind === 'lost' ? lost : falseSiblings)[scheme].add(write);
  };
  return { read, result: () => ({ history, lost, falseSiblings }) };
}
