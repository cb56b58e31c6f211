/** The deliveries that a group owes to its surviving members. */

import type { EventNote, ProcessId, Trace, TrueTime, World } from '../../toolkit.ts';
import { idOf, type Named, type Post, stepsIn } from '../algorithm/messages.ts';

export interface Delivery extends Named {
  readonly sender: ProcessId;
  readonly reader: ProcessId;
  readonly from: TrueTime;
  readonly until: TrueTime | undefined;
  /** Some member, crashed or not, has delivered the message. */
  readonly isRead: boolean;
}

/** A crashed sender's message is owed only once a survivor has delivered it. */
export function deliveriesIn(world: World, trace: Trace): readonly Delivery[] {
  const survivors = world.processes.filter(({ status }) => status !== 'crashed').map(({ id }) => id);
  // A member that has lost its disk uses its ids again.
  const keyOf = (reader: ProcessId, { id, text }: Named) => `${reader} ${id} ${text}`;
  const times = new Map(
    stepsIn('deliver', trace)
      .reverse()
      .map(({ process, detail, at }) => [keyOf(process, detail), at]),
  );
  return stepsIn('broadcast', trace).flatMap(({ process: sender, detail, at: from }) => {
    const readers = trace.lanes.filter((id) => times.has(keyOf(id, detail)));
    if (![sender, ...readers].some((id) => survivors.includes(id))) return [];
    return survivors.map((reader) => ({
      ...detail,
      sender,
      reader,
      from,
      until: times.get(keyOf(reader, detail)),
      isRead: readers.length > 0,
    }));
  });
}

export function deliveriesOf(trace: Trace, process: ProcessId, posts: readonly Post[]) {
  return stepsIn('deliver', trace, { process }).filter(({ detail }) => posts.map(idOf).includes(detail.id));
}

/** Marks where two members delivered the same messages in different orders. */
export function orderNotes(
  trace: Trace,
  first: ProcessId,
  other: ProcessId,
  posts: readonly Post[],
): readonly EventNote[] {
  return [first, other].flatMap((process) =>
    deliveriesOf(trace, process, posts).map(
      ({ id }): EventNote => ({ event: id, words: '', tone: process === first ? 'settled' : 'fault' }),
    ),
  );
}
