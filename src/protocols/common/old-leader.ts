/** The sentence for a leader that was replaced, and cannot hear of it. */
import type { Words } from '#say';
import { titleOldLeader } from '#strings/common-cluster.ts';
import { type AtEvent, type EventId, isCut, type ProcessId, type Telling, type Trace } from '../toolkit.ts';

interface Office {
  readonly role: string;
  /** The field of a `role` step that has the term, ballot or epoch. */
  readonly epoch: string;
}

/** It is told once, at the old leader's first timer after the takeover. `sentence` gets the old leader's own epoch. */
export function tellOldLeader(
  { who, event, past, world }: AtEvent<'timer'>,
  office: Office,
  sentence: (successor: ProcessId, epoch: number) => Words,
): Telling | undefined {
  const lane = past.lane(event.id);
  let since = event.id - 1;
  while (since > 0 && (past.lane(since) !== lane || past.kind(since) !== 'timer')) since -= 1;
  const takeover = past.steps('role', since).findLast((id) => epochLed(past, id, office) >= 0);
  if (takeover === undefined) return undefined;
  const own = past.steps('role').findLast((id) => past.lane(id) === lane);
  const epoch = own === undefined ? -1 : epochLed(past, own, office);
  const successor = past.lanes[past.lane(takeover)] ?? '';
  if (epoch < 0 || epoch >= epochLed(past, takeover, office) || !isCut(world(), successor, who)) return undefined;
  return { text: sentence(successor, epoch), title: titleOldLeader(who), focus: { chain: 0, effects: false } };
}

/** The epoch that a process leads by this `role` step, or -1. */
function epochLed(past: Trace, step: EventId, { role, epoch }: Office): number {
  const event = past.seen(step);
  // A ballot is a round and a process.
  const detail = (event.kind === 'step' ? event.detail : {}) as Record<string, string | number | { round: number }>;
  const led = detail.role === role ? detail[epoch] : undefined;
  return typeof led === 'object' ? (led?.round ?? -1) : Number(led ?? -1);
}
