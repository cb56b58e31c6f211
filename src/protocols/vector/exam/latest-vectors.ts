/** Can the processes have these vectors at the same moment? */

import * as clockStrings from '#strings/practice-logical-clocks.ts';
import { eventsAt } from '../../common/stamped-exam-model.ts';
import { clockText, exam, joined, type ProcessId, type ViolatedClaim } from '../../toolkit.ts';
import { isLess } from '../algorithm/clock.ts';
import { latestVector, model, type VectorState } from './model.ts';
import * as strings from './strings.ts';

type Pair = readonly [holder: ProcessId, owner: ProcessId];

export const latestVectors = exam<VectorState>({
  form: 'occur',
  id: 'occur-vectors',
  title: strings.vectorsTitle,
  asks: strings.vectorsAsks,
  model: { ...model, note: clockStrings.openNote },
  steps: [8, 10],
  interest(state) {
    const known = pairsIn(state).filter((pair) => entry(state, pair) > 0);
    const lags = known.map((pair) => lagOf(state, pair));
    // An entry above its owner's is seen at a glance.
    return known.length >= 4 && Math.min(...lags) === 0 ? known.length : 0;
  },
  alter(state, random) {
    const [holder, owner] = random.oneOf(pairsIn(state));
    const last = eventsAt(state, holder).at(-1);
    const count = random.within(0, entry(state, [owner, owner]));
    const value = latestVector(state, holder).with(state.processes.indexOf(owner), count);
    return { ...state, events: state.events.map((one) => (one === last ? { ...one, value } : one)) };
  },
  violated: (state) =>
    [
      ...pairsIn(state).map((pair) => misordered(state, pair)),
      ...state.processes.map((id) => neverReceives(state, id)),
    ].find(Boolean),
  explain: (state) =>
    joined(
      pairsIn(state)
        .filter((pair) => entry(state, pair) > 0 && lagOf(state, pair) === 0)
        .slice(0, 1)
        .map(([holder, owner]) =>
          strings.knowsLatest(
            holder,
            owner,
            clockText(latestVector(state, owner)),
            clockText(latestVector(state, holder)),
          ),
        )
        .concat(clockStrings.messagesSuffice(messagesIn(state))),
    ),
});

function messagesIn({ events }: VectorState): string {
  return events
    .flatMap(({ from, received, process }) => (received ? `${from} ${clockText(received)} → ${process}` : []))
    .join(', ');
}

function misordered(state: VectorState, [holder, owner]: Pair): ViolatedClaim | undefined {
  if (entry(state, [holder, owner]) === 0 || lagOf(state, [holder, owner]) !== 0) return undefined;
  if (lagOf(state, [owner, holder]) === 0)
    return {
      claim: strings.noCycle,
      because: strings.knowEachOther(holder, entry(state, [holder, owner]), owner, entry(state, [owner, holder])),
    };
  const earlier = latestVector(state, owner);
  const later = latestVector(state, holder);
  if (isLess(earlier, later)) return undefined;
  return { claim: clockStrings.transitivity, because: strings.lacksPast(holder, owner, clockText(earlier)) };
}

/** An entry for another process always names a send event of that process. */
function neverReceives(state: VectorState, id: ProcessId): ViolatedClaim | undefined {
  const others = state.processes.filter((other) => other !== id);
  const sends = new Set(others.map((other) => entry(state, [other, id])).filter((count) => count > 0));
  const known = others.find((other) => entry(state, [id, other]) > 0);
  if (known === undefined || sends.size < entry(state, [id, id])) return undefined;
  return { claim: clockStrings.receiveIsNoSend, because: strings.onlySends(id, [...sends].sort().join(', '), known) };
}

function pairsIn({ processes }: VectorState): readonly Pair[] {
  return processes.flatMap((holder) => processes.filter((id) => id !== holder).map((owner): Pair => [holder, owner]));
}

function entry(state: VectorState, [holder, owner]: Pair): number {
  return latestVector(state, holder)[state.processes.indexOf(owner)] ?? 0;
}

/** The number of the owner's events that the holder does not know of. */
function lagOf(state: VectorState, [holder, owner]: Pair): number {
  return entry(state, [owner, owner]) - entry(state, [holder, owner]);
}
