/** The events at which faults are aimed. Rare ones, such as a change of role, count most. */
import type { Address } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';

/** Reads the events of one run, in order. It keeps each process's role, and counts the injection points. */
export class InjectionPoints {
  private readonly roles = new Map<number, unknown>();
  private readonly counts = new Map<string, number>();

  /** What makes events alike, as in `leader send AppendEntries`; undefined for an event that is not an injection point. */
  read(trace: Trace, id: EventId): string | undefined {
    const [kind, lane] = [trace.kind(id), trace.lane(id)];
    const isPoint =
      kind === 'send' ? !continuesBroadcast(trace, id) : kind === 'step' || kind === 'respond' || kind === 'restart';
    if (!isPoint || lane < 0) return undefined;
    const word = trace.word(id);
    if (kind === 'step' && word === 'role') this.roles.set(lane, (trace.extra(id) as { readonly role?: unknown }).role);
    const point = `${this.roles.get(lane)} ${kind} ${word}`;
    this.counts.set(point, (this.counts.get(point) ?? 0) + 1);
    return point;
  }

  /** The rarity of the injection point that was just read: 1 the first time, 1/2 the second, and so on. */
  rarity(point: string): number {
    return 1 / (this.counts.get(point) ?? 1);
  }

  /** Resets the counts after a fault, so that every event is rare again. */
  forget(): void {
    this.counts.clear();
  }
}

function continuesBroadcast(trace: Trace, id: EventId): boolean {
  const last = id - 1;
  return (
    last >= 0 &&
    trace.kind(last) === 'send' &&
    trace.lane(last) === trace.lane(id) &&
    trace.word(last) === trace.word(id)
  );
}

/** The messages that the event's process sends to others at the same instant. */
export function sentAt(trace: Trace, event: EventId): readonly Address[] {
  const [at, lane] = [trace.at(event), trace.lane(event)];
  const sent: Address[] = [];
  for (let id = trace.countAt(at - 1), end = trace.countAt(at); id < end; id += 1)
    if (trace.kind(id) === 'send' && trace.lane(id) === lane && trace.to(id) !== lane) sent.push(trace.address(id));
  return sent;
}
