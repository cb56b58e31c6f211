/** The writes of a run with their timestamps, read off its trace. */

import { type EventId, type ProcessId, type Scan, scanSince, type Trace, type TrueTime } from '../../toolkit.ts';
import { messageAt, type Stamped, stepAt, stepsIn } from '../algorithm/messages.ts';

export interface Write extends Stamped {
  readonly name: string;
  /** `x=1`. */
  readonly label: string;
  readonly server: ProcessId;
  /** When its request left the client, reached the server, and got the timestamp. */
  readonly sent: TrueTime;
  readonly arrived: TrueTime;
  readonly at: TrueTime;
  /** When the wait was over, and when the reply reached the client. Left out: never. */
  known?: TrueTime;
  answered?: TrueTime;
  /** When its server crashed or stopped while it waited. */
  failed?: TrueTime;
}

/** In the order in which they got their timestamps. */
export function scanWrites(): Scan<readonly Write[]> {
  const writes = new Map<string, Write>();
  const requests = new Map<string, Pick<Write, 'sent' | 'arrived'>>();
  const read = (trace: Trace, id: EventId) => {
    const [kind, at, process] = [trace.kind(id), trace.at(id), trace.lanes[trace.lane(id)] ?? ''];
    if (kind === 'crash' || (kind === 'step' && trace.word(id) === 'stop'))
      for (const write of writes.values())
        if (write.server === process && write.known === undefined) write.failed ??= at;
    const message = kind === 'receive' ? messageAt(trace, trace.cause(id)) : undefined;
    if (message?.type === 'Request') {
      const name = `${trace.lanes[trace.from(id)]}/${message.payload.request}`;
      requests.set(name, { sent: trace.at(trace.cause(id)), arrived: at });
    }
    const answered = message?.type === 'Reply' && writes.get(`${process}/${message.payload.request}`);
    if (answered) answered.answered ??= at;
    const step = stepAt(trace, id);
    if (step?.name !== 'prepare' && step?.name !== 'commit') return;
    const { detail } = step;
    const name = `${detail.client}/${detail.request}`;
    const before = writes.get(name);
    if (step.name === 'prepare') {
      const label = `${detail.key}=${detail.value}`;
      writes.delete(name);
      writes.set(name, { ...detail, name, label, server: process, at, sent: at, arrived: at, ...requests.get(name) });
    } else if (before !== undefined) before.known = at;
  };
  return { read, result: () => [...writes.values()] };
}

/** How long before its timestamp a write's request is looked for, µs. */
const LOOK_BACK = 5_000_000;

/** The last writes that got a timestamp. */
export function latestWrites(trace: Trace, latest = 2): readonly Write[] {
  const [first] = stepsIn('prepare', trace, { latest });
  return first === undefined ? [] : scanSince(scanWrites(), trace, first.at - LOOK_BACK).slice(-latest);
}

export function wholeMs(micros: number): number {
  return Math.round(micros / 1000);
}

export function missesTrueTime({ at, earliest, latest }: Write): boolean {
  return at < earliest || at > latest;
}

/** Pairs of a write, and one that was stamped after its commit but has no higher timestamp. */
export function misordered(writes: readonly Write[]): readonly (readonly [early: Write, late: Write])[] {
  const pairs: [Write, Write][] = [];
  const byEnd = writes.toSorted((a, b) => (b.known ?? 0) - (a.known ?? 0));
  let highest: Write | undefined;
  for (const write of writes) {
    while ((byEnd.at(-1)?.known ?? Infinity) < write.at) {
      const done = byEnd.pop();
      if (done && done.timestamp > (highest?.timestamp ?? -Infinity)) highest = done;
    }
    if (highest && highest.timestamp >= write.timestamp) pairs.push([highest, write]);
  }
  return pairs;
}

export function committedWrites(trace: Trace): readonly Write[] {
  return scanSince(scanWrites(), trace, 0).filter(({ known }) => known !== undefined);
}
