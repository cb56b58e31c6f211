/** What an observer knows and no process does: which successful appends a replica or a read has missed. */
import { countWhile, type Micros, type ProcessId, type Trace, type World } from '../../toolkit.ts';
import { type Chunk, holds, isSame, isSamePlace, type Placed, TAIL } from '../algorithm/chunk.ts';
import { lastStep, type StepNamed, stepsIn } from '../algorithm/messages.ts';

export function recentSuccesses(trace: Trace): readonly Placed[] {
  return stepsIn('acknowledge', trace, { latest: 2 * TAIL }).map(({ detail }) => detail);
}

export function successOf(placed: Placed, trace: Trace): StepNamed<'acknowledge'> | undefined {
  return lastStep('acknowledge', trace, ({ detail }) => isSamePlace(detail, placed));
}

export function missedBy(chunk: Chunk, successes: readonly Placed[]): Placed | undefined {
  return successes.find((one) => !holds(chunk, one));
}

function firstUnseen(
  { detail: { first, slots } }: StepNamed<'read'>,
  earlier: readonly StepNamed<'appended'>[],
): Placed | undefined {
  return earlier.find(
    ({ detail: { offset, record } }) => offset >= first && !slots.some((slot) => isSame(slot, record)),
  )?.detail;
}

/** A record that the read lacks, although its append had returned before the read began. */
export function missedByRead(read: StepNamed<'read'>, trace: Trace): Placed | undefined {
  const [begin] = stepsIn('begin', trace, { process: read.process, events: read.id, latest: 1 });
  return firstUnseen(read, stepsIn('appended', trace, { events: begin?.id ?? 0, latest: TAIL }));
}

/** Like `missedByRead`, for all reads in one pass. */
export function staleReads(trace: Trace): readonly { readonly read: StepNamed<'read'>; readonly missed: Placed }[] {
  const begins = new Map(
    stepsIn('begin', trace).map(({ id, process, detail }) => [`${process}/${detail.request}`, id]),
  );
  const appended = stepsIn('appended', trace);
  return stepsIn('read', trace).flatMap((read) => {
    const begin = begins.get(`${read.process}/${read.detail.request}`) ?? 0;
    const end = countWhile(appended, ({ id }) => id < begin);
    const missed = firstUnseen(read, appended.slice(Math.max(0, end - TAIL), end));
    return missed ? [{ read, missed }] : [];
  });
}

/** The true time until the process takes its lease to be over; 0 if it has none. */
export function leaseLeft({ processes, at }: World, process: ProcessId): Micros {
  const timer = processes.find(({ id }) => id === process)?.timers.find(({ name }) => name === 'lease');
  return Math.max(0, (timer?.dueAt ?? at) - at);
}
