/** Each packet's way from its sender to the receiver, read from the trace. */

import { say } from '#say';
import type { EventId, Job, Trace, TrueTime } from '../../toolkit.ts';
import { PHONE, SWITCH } from '../algorithm/cast.ts';
import { messageAt, type Packet, stepAt } from '../algorithm/messages.ts';

export interface Journey extends Packet, Job {
  readonly isStored?: boolean;
  /** When it last entered or left the switch. */
  readonly movedAt?: TrueTime;
}

/** The packets that were sent from `since` on, in that order. */
export function journeysIn(trace: Trace, since: TrueTime = 0): readonly Journey[] {
  const journeys: Journey[] = [];
  const places = new Map<string, number>();
  const change = (packet: Packet, by: Partial<Journey>) => {
    const place = places.get(keyOf(packet)) ?? -1;
    const journey = journeys[place];
    if (journey && journey.status !== 'done') journeys[place] = { ...journey, ...by };
  };
  for (let id = trace.countAt(since - 1); id < trace.length; id += 1) {
    const process = trace.lanes[trace.lane(id)];
    const sent = messageAt(trace, id)?.payload;
    const news = newsAt(trace, id);
    if (news) change(...news);
    else if (sent && sent.sender === process) {
      places.set(keyOf(sent), journeys.length);
      journeys.push({ ...sent, id: keyOf(sent), process, from: trace.at(id), status: 'waiting' });
    } else if (process === SWITCH && trace.kind(id) === 'crash')
      for (const one of journeys.filter(({ isStored }) => isStored))
        change(one, {
          isStored: false,
          status: 'abandoned',
          until: trace.at(id),
          reason: say`${SWITCH} crashed and lost its queue.`,
        });
  }
  return journeys;
}

function keyOf({ sender, number }: Packet): string {
  return `${sender} ${number}`;
}

/** What an event changes for a packet under way. */
function newsAt(trace: Trace, id: EventId): readonly [Packet, Partial<Journey>] | undefined {
  const until = trace.at(id);
  const lost = trace.kind(id) === 'lost' && messageAt(trace, trace.cause(id));
  if (lost) return [lost.payload, { status: 'abandoned', until, process: trace.lanes[trace.from(trace.cause(id))] }];
  const found = stepAt(trace, id);
  if (found?.name === 'arrive') return [found.detail, { status: 'done', until, reason: undefined }];
  if (found?.name === 'overflow')
    return [found.detail, { status: 'abandoned', until, reason: say`${SWITCH} dropped packets.` }];
  if (found?.name !== 'enqueue' && found?.name !== 'forward') return undefined;
  return [found.detail, { status: 'waiting', until: undefined, movedAt: until, isStored: found.name === 'enqueue' }];
}

/** For each packet of the call that has arrived: when it did, and how long it took. */
export function callDelays(journeys: readonly Journey[]): readonly (readonly [TrueTime, number])[] {
  return journeys.flatMap(({ sender, status, from, until = from }) =>
    sender === PHONE && status === 'done' ? [[until, until - from] as const] : [],
  );
}

/** For each complete file, the time from sending its first packet until all have arrived. */
export function fileTimes(journeys: readonly Journey[], burst: number): readonly number[] {
  const files = new Map<string, readonly Journey[]>();
  const times: number[] = [];
  for (const journey of journeys.filter(({ sender }) => sender !== PHONE)) {
    const { sender, number } = journey;
    const parts = (number - 1) % burst === 0 ? [journey] : [...(files.get(sender) ?? []), journey];
    files.set(sender, parts);
    if (parts.length === burst && parts.every(({ status }) => status === 'done'))
      times.push(Math.max(...parts.map(({ until = 0 }) => until)) - Math.min(...parts.map(({ from }) => from)));
  }
  return times;
}
