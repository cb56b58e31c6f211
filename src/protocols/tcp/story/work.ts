/** What a connection is for: every stream is read to its end, and both ends close. */

import { count, inMs, joined, listOf, roundedLength } from '../../../core/base/words.ts';
import {
  type EndedRun,
  eventsOfKind,
  type Job,
  type Measure,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  statesIn,
  type Tally,
  type Trace,
  type TrueTime,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { lostSegment, lostWindowUpdate, oldestSegment } from './segment-focus.ts';

const STREAM_TIME = 'The time until the stream is read';

/** One direction between a pair of ends, over all their connections. */
interface Direction {
  readonly reader: ProcessId;
  /** Bytes in one stream. */
  readonly total: number;
  /** How many streams are due, one on each connection. */
  readonly planned: number;
  /** When each complete stream was read to its end. */
  readonly ends: readonly TrueTime[];
  /** Bytes read in all. */
  readonly read: number;
}

function directionsOf(world: World, trace: Trace): readonly Direction[] {
  return statesIn(tcpProcess, world).flatMap(({ peer: reader, total }, lane, all) => {
    if (reader === undefined || total === 0) return [];
    const reads = stepsIn('deliver', trace, { process: reader });
    const ends = reads.filter(({ detail }) => detail.to === total);
    // An opener that restarts makes all its connections anew.
    const opener = lane - (lane % 2);
    const restart = eventsOfKind(trace, 'restart').findLast((id) => trace.lane(id) === opener) ?? -1;
    const anew = stepsIn('meet', trace, { process: reader }).find(({ id }) => id > restart)?.id ?? Infinity;
    const planned = ends.filter(({ id }) => id < anew).length + (all[opener]?.settings.connections ?? 0);
    const read = reads.reduce((sum, { detail }) => sum + detail.data.length, 0);
    return [{ reader, total, planned, read, ends: ends.map(({ at }) => at) }];
  });
}

export function streamWork(world: World, { trace }: RunSoFar): readonly Work[] {
  const directions = directionsOf(world, trace);
  const jobs = directions.flatMap(({ reader, planned, ends }) =>
    Array.from(
      { length: planned },
      (_, index): Job => ({
        process: reader,
        from: 0,
        until: ends[index],
        status: index < ends.length ? 'done' : 'waiting',
      }),
    ),
  );
  const tell = ({ planned, waiting }: Tally) => {
    const one = directions.find((direction) => direction.ends.length < direction.planned) ?? directions[0];
    if (one?.ends.length === 0 && one.read >= one.total) return `${one.reader} has read no stream to its end.`;
    if (one?.planned === 1 && (waiting === 1 || planned === 1))
      return `${one.reader} has ${waiting > 0 ? 'not ' : ''}read all ${bytes(one.total)}.`;
    if (waiting === 0) return `${planned === 2 ? 'Both' : `All ${planned}`} streams are read to their end.`;
    return `${waiting} of ${planned} streams ${waiting === 1 ? 'is' : 'are'} not read to the end.`;
  };
  return [{ id: 'streams', jobs, tell, wait: jobs.length === 1 ? STREAM_TIME : 'The time until one stream is read' }];
}

/** Adds a job for each end of each connection, which lasts until that end closes or crashes. */
export function connectionWork(world: World, run: RunSoFar): readonly Work[] {
  const { trace } = run;
  const closes = stepsIn('state', trace).filter(({ detail }) =>
    ['CLOSED', 'LISTEN', 'TIME-WAIT'].includes(detail.state),
  );
  const ends = [...closes.map(({ id }) => id), ...eventsOfKind(trace, 'crash')].sort((a, b) => a - b);
  const jobs = stepsIn('open', trace).map(({ id, at, process, detail }): Job => {
    const end = ends.find((one) => one > id && trace.lane(one) === trace.lane(id));
    const job = { id: `${process} ${detail.connection}`, process, from: at };
    return end === undefined ? { ...job, status: 'waiting' } : { ...job, status: 'done', until: trace.at(end) };
  });
  const open = jobs.flatMap(({ status, process = '' }) => (status === 'waiting' ? [process] : []));
  const text = open.length === 0 ? 'No end is still open.' : `The connection is not closed at ${listOf(open)}.`;
  return [
    ...streamWork(world, run),
    { id: 'closing', jobs, tell: () => text, wait: 'The time from opening to closing at one end' },
  ];
}

/** How far the streams have got, for an outcome with undone work. */
export function tellProgress(world: World, trace: Trace): string {
  const short = directionsOf(world, trace).find(({ ends, planned }) => ends.length < planned);
  return short ? `So far ${short.reader} has read ${bytes(short.read)}.` : 'All bytes were read.';
}

export function lastReadAt(trace: Trace): TrueTime {
  return stepsIn('deliver', trace, { latest: 1 })[0]?.at ?? 0;
}

export function bytesRead(world: World, trace: Trace): number {
  return directionsOf(world, trace).reduce((sum, { read }) => sum + read, 0);
}

export function streamOutcome(world: World, { trace, scenario, verdicts }: EndedRun): OutcomeTelling | undefined {
  const broken = verdicts.filter(({ holds }) => holds === false);
  const directions = directionsOf(world, trace).filter(({ planned }) => planned > 0);
  const [first] = directions;
  if (first === undefined || broken.some(({ type }) => type === 'safety')) return undefined;
  const short = directions.find(({ read, total, planned }) => read < total * planned);
  if (short !== undefined && broken.length > 0) {
    const text = `${short.reader} has read only ${short.read} of ${bytes(short.total * short.planned)}. The stream is stuck.`;
    const { text: cause, ...marks } = whyStuck(short.reader, world, { scenario, trace }) ?? {};
    return { ...marks, result: 'harm', text: joined([cause, text]), isKey: true };
  }
  if (garbledIn(trace) > 0)
    return { result: 'harm', text: 'Some bytes were changed on the way, and were read as they arrived.' };
  const end = { result: 'fine', safe: tellProgress(world, trace) } as const;
  const endOf = ({ ends }: Direction) => ends.at(-1) ?? 0;
  if (directions.length > 1) {
    const times = directions.map((one) => `by ${one.reader} after ${inMs(endOf(one), 0)}`);
    return { ...end, isKey: true, text: `All bytes were read: ${listOf(times)}.` };
  }
  const all = `${first.reader} has read all ${bytes(first.total)} in order after ${inMs(endOf(first), 0)}.`;
  if (first.read > first.total)
    return { ...end, text: `${all} It had read ${bytes(first.read - first.total)} before that connection.` };
  if (scenario.protocol === 'tcp-flow') {
    const segments = count(stepsIn('accept', trace).length, 'segment');
    return { ...end, text: `${all} They came in ${segments}, and its buffer never overflowed.` };
  }
  const repeats = retransmissions(trace).filter((at) => at <= endOf(first)).length;
  return {
    ...end,
    text: `${all} That took ${repeats === 0 ? 'no retransmission' : count(repeats, 'retransmission')}.`,
  };
}

function whyStuck(
  reader: ProcessId,
  world: World,
  { scenario: { flaws }, trace }: RunSoFar,
): Omit<OutcomeTelling, 'result'> | undefined {
  const sender = statesIn(tcpProcess, world).find(({ peer }) => peer === reader);
  if (sender === undefined) return undefined;
  const told = (send: number | undefined, fault: string, omission: string) =>
    send === undefined
      ? undefined
      : { text: `${fault}, and ${sender.id} ${omission}.`, phrases: { fault }, focus: { sends: [send] } };
  if (flaws.includes('no-probes'))
    return told(lostWindowUpdate(trace, sender.id), 'The ack that reported new room was lost', 'never asks again');
  if (!flaws.includes('no-retransmission')) return undefined;
  return told(lostSegment(trace, oldestSegment(sender)), 'A segment was lost', 'has no timer to send it again');
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  const garbled = garbledIn(trace);
  return [
    { name: 'The number of corrupted bytes read', text: String(garbled), cost: { value: garbled, kind: 'harm' } },
    { name: 'The number of bytes read', text: String(bytesRead(world, trace)) },
    { name: 'The number of retransmissions', text: String(retransmissions(trace).length) },
    ...directionsOf(world, trace).flatMap(({ reader, ends, planned }, _, all) =>
      (ends.length < planned ? [] : ends.slice(-1)).map((at) => ({
        name: all.length === 1 && planned === 1 ? STREAM_TIME : `The finishing time of ${reader}`,
        text: roundedLength(at),
      })),
    ),
  ];
}

/** When data, a SYN or a FIN was sent again. */
function retransmissions(trace: Trace): readonly TrueTime[] {
  const sent = new Set<string>();
  return stepsIn('segment', trace).flatMap(({ at, process, detail: { flags, seq, again, probe } }) => {
    const key = `${process} ${flags} ${seq}`;
    const isRepeated = !probe && (again || sent.has(key));
    if (/SYN|FIN/.test(flags)) sent.add(key);
    return isRepeated ? [at] : [];
  });
}

function garbledIn(trace: Trace): number {
  return stepsIn('deliver', trace).reduce((sum, { detail }) => sum + detail.data.split('#').length - 1, 0);
}
