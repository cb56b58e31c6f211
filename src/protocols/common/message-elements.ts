/** Messages as arrows between the lanes of a chart over time. */
import * as strings from '#strings/scene.ts';
import type { ElementStyle, EventId, Micros, Pair, ProcessId, Trace, TrueTime, XyElement } from '../toolkit.ts';
import { endsOf } from '../toolkit.ts';

export interface Journey {
  readonly send: EventId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly sentAt: TrueTime;
  /** Its first arrival, else its loss, else the playhead. */
  readonly endsAt: TrueTime;
  /** `crashed`: it reached a process that was down. */
  readonly fate: 'under way' | 'arrived' | 'lost' | 'crashed';
}

/** Keeps the cost of a picture from growing with the run. */
const MAX_EVENTS = 4_000;
/** The share of its way that is drawn of a message that has not arrived. */
const PART_WAY = 0.6;

/** The messages between different processes that were sent from `since` on. */
export function journeysSince(trace: Trace, since: TrueTime, now: TrueTime): readonly Journey[] {
  const journeys = new Map<EventId, Journey>();
  for (let id = Math.max(trace.countAt(since - 1), trace.length - MAX_EVENTS); id < trace.length; id += 1) {
    const kind = trace.kind(id);
    const known = journeys.get(trace.cause(id));
    if (kind === 'send' && trace.from(id) !== trace.to(id))
      journeys.set(id, { send: id, ...endsOf(trace, id), sentAt: trace.at(id), endsAt: now, fate: 'under way' });
    else if (known && known.fate !== 'arrived' && (kind === 'receive' || kind === 'lost'))
      journeys.set(known.send, {
        ...known,
        endsAt: trace.at(id),
        fate: kind === 'receive' ? 'arrived' : trace.word(id) === 'crashed' ? 'crashed' : 'lost',
      });
  }
  return [...journeys.values()];
}

export function journeyElements(
  { send, sentAt, endsAt, fate }: Journey,
  [fromY, toY]: Pair,
  style: ElementStyle,
): readonly XyElement[] {
  const start: Pair = [sentAt, fromY];
  const end: Pair = [endsAt, fate === 'arrived' || fate === 'crashed' ? toY : fromY + PART_WAY * (toY - fromY)];
  if (fate === 'crashed')
    return [
      { ...style, send, curve: [start, end] },
      { dots: [end], crosses: true, color: 'fault' },
    ];
  if (fate !== 'lost') return [{ ...style, send, arrow: [start, end], dashed: fate === 'under way' }];
  return [
    { send, curve: [start, end], color: 'fault' },
    { dots: [end], crosses: true, color: 'fault', label: strings.lost, side: 'right' },
  ];
}

/** A time axis that ends a little after the latest event. It is at least `length` long, and at most four times that. */
export function recentTimes(trace: Trace, length: Micros) {
  const latest = trace.length === 0 ? 0 : trace.at(trace.length - 1);
  const to = Math.max(length, latest + length / 8);
  return { title: strings.time, unit: 'time', from: Math.max(0, to - 4 * length), to } as const;
}
