/** What each type must keep of the updates that a replica has applied. Replicas can agree and still have lost one. */
import type { Claim, EventId, Step } from '../../toolkit.ts';
import { broken, count, countWhile, PersistentMap, PersistentVector, stateOf, undecided } from '../../toolkit.ts';
import type { Data, Update } from '../algorithm/data.ts';
import type { steps } from '../algorithm/messages.ts';
import { SHAPIRO } from '../algorithm/options.ts';
import { replica } from '../algorithm/replica.ts';
import { compareStamps, covers, type Letter, tagText, type Vector } from '../algorithm/types/ids.ts';
import { changeText } from '../algorithm/words.ts';

/** `place` counts its origin's updates of the same subject, from 1. */
type Made = { readonly update: Update; readonly event: EventId; readonly place: number };
type ByOrigin = Readonly<Record<Letter, PersistentVector<Made>>>;
/** null once two updates have the same tag. */
type Memory = { readonly made: Vector; readonly subjects: PersistentMap<ByOrigin> } | null;

interface Specification extends Pick<Claim, 'id' | 'claim'> {
  /** The element, key or count that an update is about; undefined for another type. */
  subjectOf(update: Update): string | undefined;
  /** What the replica does wrong, if it has lost this update. `latest`: each origin's last applied one of the subject. */
  lossOf(made: Made, data: Data, latest: readonly Made[]): string | undefined;
}

const addedStays = keeps({
  id: 'added-stays',
  claim: 'An added element stays until it is removed by a replica that has seen the add.',
  subjectOf: (update) => ('element' in update ? update.element : undefined),
  lossOf({ update }, { set }, latest) {
    if (update.op !== 'add' || isReplaced(update, latest) || set.some(({ element }) => element === update.element))
      return undefined;
    return `lacks ${update.element}, although it knows of add ${tagText(update)} and of no later remove`;
  },
});

const allCounted = keeps({
  id: 'all-counted',
  claim: 'A counter includes every increment and decrement that its replica has seen.',
  subjectOf: ({ op }) => (op === 'increment' || op === 'decrement' ? op : undefined),
  lossOf({ update: { op, origin }, place }, { counter }) {
    const counted = (op === 'increment' ? counter.increment : counter.decrement)[origin] ?? 0;
    return counted < place
      ? `has seen ${count(place, op)} of replica ${origin.toUpperCase()}, but counts ${counted}`
      : undefined;
  },
});

const laterSurvives = keeps({
  id: 'later-survives',
  claim: 'A register never keeps a write that a later writer had seen and replaced.',
  subjectOf: (update) => (update.op === 'write' ? update.key : undefined),
  lossOf({ update }, { registers }, latest) {
    const held = registers.find(({ key }) => update.op === 'write' && key === update.key);
    const newest = latest.find((one) => one.update.origin === held?.origin)?.update;
    if (held === undefined || newest === undefined) return undefined;
    const isLater = update === newest ? compareStamps(update, held) > 0 : covers(update.needs, newest);
    return isLater
      ? `keeps ${held.key}=${held.value}, although it knows of the later write ${changeText(update)}`
      : undefined;
  },
});

export const keptUpdates = [addedStays, allCounted, laterSurvives];

function keeps({
  id,
  claim,
  subjectOf,
  lossOf,
}: Specification): Claim<Memory, Step<typeof steps, 'update' | 'apply' | 'merge'>> {
  return {
    id,
    claim,
    source: SHAPIRO,
    on: ['update', 'apply', 'merge'],
    start: { made: {}, subjects: PersistentMap.empty() },
    observe(before, world, event) {
      if (before === null) return [null, undefined];
      const subject = event.name === 'merge' ? undefined : subjectOf(event.detail.update);
      const memory = event.name === 'update' ? withUpdate(before, event.detail.update, subject, event.id) : before;
      if (memory === null)
        return [null, undecided('Nothing is promised: after a lost disk, two updates have the same tag.')];
      const state = stateOf(replica, world.snapshotOf(event.process));
      const isTouched = event.name === 'merge' ? event.detail.changed : subject !== undefined;
      // The version vector leaves out updates that were applied too early. They break `causal-order`.
      if (!isTouched || state === undefined || state.early.length > 0) return [memory, undefined];
      const touched =
        subject === undefined ? memory.subjects.entries().map(([, one]) => one) : [memory.subjects.get(subject) ?? {}];
      for (const latest of touched.map((one) => latestIn(one, state.data.seen)))
        for (const made of latest) {
          const loss = lossOf(made, state.data, latest);
          if (loss) return [memory, broken([...new Set([made.event, event.id])], `${event.process} ${loss}.`)];
        }
      return [memory, undefined];
    },
  };
}

function withUpdate(before: NonNullable<Memory>, update: Update, subject: string | undefined, event: EventId): Memory {
  if (covers(before.made, update)) return null;
  const { subjects } = before;
  const made = { ...before.made, [update.origin]: update.number };
  if (subject === undefined) return { made, subjects };
  const all = subjects.get(subject);
  const own = all?.[update.origin] ?? PersistentVector.empty<Made>();
  const longer = own.push({ update, event, place: own.length + 1 });
  return { made, subjects: subjects.set(subject, { ...all, [update.origin]: longer }) };
}

function latestIn(updates: ByOrigin, seen: Vector): readonly Made[] {
  return Object.values(updates).flatMap(
    (own) => own.get(countWhile(own, ({ update }) => covers(seen, update)) - 1) ?? [],
  );
}

function isReplaced(update: Update, latest: readonly Made[]): boolean {
  return latest.some((other) => covers(other.update.needs, update));
}
