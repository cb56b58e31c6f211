/** Which vectors can the next event of S3 get? Its message can come directly, or bring news through another process. */

import * as clockStrings from '#strings/practice-logical-clocks.ts';
import { mixedPossibilities, withDistinctReasons } from '../../common/exam-possibilities.ts';
import { eventsAt } from '../../common/stamped-exam-model.ts';
import { clockText, exam, joined, type Possibility, type ProcessId } from '../../toolkit.ts';
import { isLess, type Vector } from '../algorithm/clock.ts';
import { latestVector, model, type VectorState } from './model.ts';
import * as strings from './strings.ts';

const RECEIVER = 'S3';
const OTHERS = ['S1', 'S2'];

/** Further steps, and the vector of the last one. */
interface Route {
  readonly steps: readonly string[];
  readonly vector: Vector;
  /** Tells its messages. */
  readonly why?: string;
}

export const nextVector = exam<VectorState>({
  form: 'possible',
  id: 'possible-vectors',
  title: strings.nextTitle,
  asks: strings.nextAsks,
  model: { ...model, note: clockStrings.openNote },
  steps: [8, 10],
  shows: 'steps',
  interest(state) {
    const underWay = state.events.filter(({ receipt }) => receipt).length;
    const isInformed = eventsAt(state, RECEIVER).some(({ of }) => of === 'receive');
    return isInformed && withDistinctReasons(nearMisses(state)).length >= 3 ? Math.min(underWay, 2) : 0;
  },
  possibilities: (state) =>
    mixedPossibilities([
      ...routesTo(state, RECEIVER, OTHERS).map((route) => possibility(state, route)),
      ...nearMisses(state),
    ]),
});

function possibility(state: VectorState, { steps, vector, why }: Route): Possibility<VectorState> {
  const words = clockText(vector);
  return {
    words,
    why: joined([why, strings.mergesInto(clockText(latestVector(state, RECEIVER)))]),
    whyNot: OTHERS.map((id) => contradiction(state, vector, id)).find(Boolean) ?? needsTwoMessages(state, vector),
    isReached: (later) => eventsAt(later, RECEIVER).some(({ value }) => clockText(value) === words),
    plan: (take) => steps.every((step) => take(step)),
  };
}

/** Routes that end in a receive event of `id`. Each of `senders` sends at most one new message. */
function routesTo(state: VectorState, id: ProcessId, senders: readonly ProcessId[]): readonly Route[] {
  const sent = state.events.filter(({ of }) => of === 'send').length;
  const underWay = state.events.flatMap(({ receipt, to, value, number }) =>
    receipt && to === id
      ? { steps: [receipt], vector: value, why: strings.stillUnderWay(number, clockText(value), id) }
      : [],
  );
  const fresh = senders.flatMap((from) => {
    const relayed = routesTo(
      state,
      from,
      senders.filter((one) => one !== from),
    );
    return [{ steps: [], vector: latestVector(state, from) }, ...relayed].map(({ steps, vector, why }: Route) => {
      const number = sent + steps.filter((step) => step.startsWith('send')).length + 1;
      const carried = advanced(state, from, vector);
      return {
        steps: [...steps, `send ${from} ${id}`, `receive m${number}`],
        vector: carried,
        why: joined([why, strings.sendsNext(from, clockText(carried), id)]),
      };
    });
  });
  return [...underWay, ...fresh].map((route) => ({ ...route, vector: advanced(state, id, route.vector) }));
}

/** The vector of an event of `id` that follows both its latest event and `known`. */
function advanced(state: VectorState, id: ProcessId, known: Vector): Vector {
  return latestVector(state, id).map(
    (count, place) => Math.max(count, known[place] ?? 0) + Number(state.processes[place] === id),
  );
}

/** Impossible vectors that mix two possible ones, or miss one by 1. None lets the receiver's clock go back. */
function nearMisses(state: VectorState): readonly Possibility<VectorState>[] {
  const vectors = routesTo(state, RECEIVER, OTHERS).map(({ vector }) => vector);
  const now = latestVector(state, RECEIVER);
  return vectors
    .flatMap((vector) =>
      OTHERS.flatMap((_, place) =>
        [(vector[place] ?? 0) - 1, ...vectors.map((other) => other[place] ?? 0)].map((count) =>
          vector.with(place, count),
        ),
      ),
    )
    .filter((vector) => isLess(now, vector))
    .map((vector) => possibility(state, { steps: [], vector }))
    .filter(({ whyNot }) => whyNot);
}

/** Why the entry for `id` does not fit the events that `id` has had. */
function contradiction(state: VectorState, vector: Vector, id: ProcessId): string | undefined {
  const count = vector[state.processes.indexOf(id)] ?? 0;
  const known = eventsAt(state, id).slice(0, count);
  const last = known.at(-1);
  if (last === undefined) return undefined;
  if (!isLess(last.value, vector)) return strings.lacksPast(RECEIVER, id, clockText(last.value));
  return known.length === count && last.of !== 'send' ? strings.namesNoSend(id, count, last.number) : undefined;
}

/** News of both others must come in one message, so its sender must know both entries. */
function needsTwoMessages(state: VectorState, vector: Vector): string | undefined {
  const now = latestVector(state, RECEIVER);
  const [first, second] = OTHERS.map((id, place) => {
    const count = vector[place] ?? 0;
    const known = eventsAt(state, id).slice(0, count);
    // With two further events, it could receive before it sends.
    if (count <= (now[place] ?? 0) || count > known.length + 1) return undefined;
    const sent = (known.at(-1)?.value ?? now.map(() => 0)).with(place, count);
    return OTHERS.every((_, index) => sent[index] === vector[index]) ? undefined : clockText(sent);
  });
  return first && second && strings.oneMessage(clockText(now), first, second);
}
