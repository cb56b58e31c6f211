/** What the clock promises, held against the kernel's vector clocks, and what it does not promise. */

import { bilingual } from '#language';
import {
  knownOf,
  noStamps,
  type Stamped,
  type StampList,
  type Stamps,
  stampedIn,
  stampsOf,
  withStamp,
} from '../../common/stamped-history.ts';
import type { Claim, EventId, ProcessId, Situation } from '../../toolkit.ts';
import { broken, countWhile, PersistentMap } from '../../toolkit.ts';
import * as strings from '../strings.ts';

/**
 * The last event of each process in the past is enough: as long as the claim has held, stamps of one process grow,
 * so that if any event in the past has too large a stamp, the last one has.
 */
export const clockCondition: Claim<Stamps<number>> = {
  id: 'clock-condition',
  claim: 'If a happened before b, then L(a) < L(b).',
  source: 'Lamport 1978, clock condition',
  on: ['stamp'],
  start: noStamps(),
  observe(stamps, world, event) {
    const now = stampedIn<number>(event);
    if (now === undefined) return [stamps, undefined];
    const next = withStamp(stamps, now);
    for (const process of world.processes) {
      const list = stampsOf(stamps, process);
      const last = list.get(knownOf(list, process, now) - 1);
      if (last === undefined || last.value < now.value) continue;
      return [next, broken([last.event, now.event], tellWrongOrder(last, now))];
    }
    return [next, undefined];
  },
};

function tellWrongOrder(earlier: Stamped<number>, { process, value }: Stamped<number>) {
  if (earlier.process !== process) return bilingual(strings.notSmaller, earlier.value, earlier.process, value, process);
  return earlier.value === value
    ? bilingual(strings.sameNumber, process, value)
    : bilingual(strings.goesBack, process, earlier.value, value);
}

/** Memory: by stamp and process, the event that has them. */
export const totalOrder: Claim<PersistentMap<EventId>> = {
  id: 'total-order',
  claim: 'No two events of a process have the same number, so there is one total order.',
  source: 'Lamport 1978, total ordering ⇒',
  on: ['stamp'],
  start: PersistentMap.empty(),
  observe(taken, _world, event) {
    const now = stampedIn<number>(event);
    if (now === undefined) return [taken, undefined];
    const place = `${now.value}·${now.process}`;
    const twin = taken.get(place);
    if (twin === undefined) return [taken.set(place, now.event), undefined];
    const message = bilingual(strings.sameNumber, now.process, now.value);
    return [taken, broken([twin, now.event], message)];
  },
};

/** Concurrent events with one stamp: only the names of their processes put them in order. */
export const equalStamps: Situation<Stamps<number>> = {
  id: 'equal-stamps',
  title: 'Concurrent events with equal numbers',
  on: ['stamp'],
  start: noStamps(),
  observe(stamps, world, event) {
    const now = stampedIn<number>(event);
    if (now === undefined) return [stamps, undefined];
    const twin = firstConcurrent(stamps, world.processes, now, (list) => {
      return list.get(countWhile(list, ({ value }) => value < now.value));
    });
    return [withStamp(stamps, now), twin?.value === now.value ? [twin.event, now.event] : undefined];
  },
};

interface Seen {
  readonly stamps: Stamps<number>;
  /** Pairs of processes of which one was told already. */
  readonly told: readonly string[];
}

/** The converse does not hold: a smaller stamp and no path. Told once for each pair of processes. */
export const noPath: Situation<Seen> = {
  id: 'no-path',
  title: 'A smaller number, but not a cause',
  on: ['stamp'],
  start: { stamps: noStamps(), told: [] },
  observe({ stamps, told }, world, event) {
    const now = stampedIn<number>(event);
    if (now === undefined) return [{ stamps, told }, undefined];
    const next = withStamp(stamps, now);
    const untold = world.processes.filter((process) => !told.includes(`${process}-${now.process}`));
    // The first event it has not heard of has the smallest stamp of them.
    const smaller = firstConcurrent(stamps, untold, now, (list) =>
      list.get(knownOf(list, list.get(0)?.process ?? '', now)),
    );
    if (smaller === undefined || smaller.value >= now.value) return [{ stamps: next, told }, undefined];
    return [{ stamps: next, told: [...told, `${smaller.process}-${now.process}`] }, [smaller.event, now.event]];
  },
};

/** Of what `pick` finds on other processes, and `now` does not know of, the one with the smallest stamp. */
function firstConcurrent(
  stamps: Stamps<number>,
  processes: readonly ProcessId[],
  now: Stamped<number>,
  pick: (list: StampList<number>) => Stamped<number> | undefined,
): Stamped<number> | undefined {
  let first: Stamped<number> | undefined;
  for (const process of processes) {
    const one = process === now.process ? undefined : pick(stampsOf(stamps, process));
    if (one === undefined || one.counter <= (now.knows[process] ?? 0)) continue;
    if (first === undefined || one.value < first.value) first = one;
  }
  return first;
}
