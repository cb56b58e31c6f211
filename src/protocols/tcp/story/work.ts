/** What a connection is for: every stream is read to its end, and both ends close. */

import { say, type Words } from '#say';
import type { Job, Measure, ProcessId, RunSoFar, Tally, Trace, TrueTime, Wait, Work, World } from '../../toolkit.ts';
import {
  countMeasure,
  eventsOfKind,
  harmMeasure,
  joined,
  kebabCase,
  listOf,
  stateIn,
  statesIn,
  timeMeasure,
} from '../../toolkit.ts';
import { opensAgain } from '../algorithm/lifecycle.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { isFinReceived, type TcpContext } from '../algorithm/state.ts';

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

export function directionsOf(world: World, trace: Trace): readonly Direction[] {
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
    Array.from({ length: planned }, (_, index): Job => {
      return { process: reader, from: 0, until: ends[index], status: index < ends.length ? 'done' : 'waiting' };
    }),
  );
  const tell = ({ planned, waiting }: Tally) => {
    const one = directions.find((direction) => direction.ends.length < direction.planned) ?? directions[0];
    if (one?.planned === 1 && (waiting === 1 || planned === 1))
      return say`${one.reader} has ${waiting > 0 ? 'not ' : ''}read all ${bytes(one.total)}${one.read >= one.total && waiting > 0 ? ' of one stream' : ''}.`;
    if (waiting === 0) return say`${planned === 2 ? 'Both' : say`All ${planned}`} streams are read to their end.`;
    return say`${waiting} of ${planned} streams ${waiting === 1 ? 'is' : 'are'} not read to the end.`;
  };
  return [{ id: 'streams', jobs, tell, wait: jobs.length === 1 ? STREAM_TIME : 'The time until one stream is read' }];
}

/** Adds a job for each end of each connection, which lasts until that end closes or crashes. */
export function connectionWork(world: World, run: RunSoFar): readonly Work[] {
  const { trace } = run;
  const streams = streamWork(world, run);
  // An end is not due to close before the data has arrived.
  if (streams.some(({ jobs }) => jobs.some(({ status }) => status === 'waiting'))) return streams;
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
  const text = open.length === 0 ? 'No end is still open.' : say`The connection is not closed at ${listOf(open)}.`;
  return [...streams, { id: 'closing', jobs, tell: () => text, wait: 'The time from opening to closing at one end' }];
}

export function bytesRead(world: World, trace: Trace): number {
  return directionsOf(world, trace).reduce((sum, { read }) => sum + read, 0);
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  return [
    harmMeasure('corrupted-bytes', 'The number of corrupted bytes read', garbledIn(trace)),
    overflowMeasure(trace),
    countMeasure('bytes-read', 'The number of bytes read', bytesRead(world, trace)),
    countMeasure('retransmissions', 'The number of retransmissions', retransmissions(trace).length),
    ...directionsOf(world, trace).flatMap(({ reader, ends, planned }, _, all) =>
      (ends.length < planned ? [] : ends.slice(-1)).map((at) =>
        timeMeasure(
          kebabCase(`finish-time ${reader}`),
          all.length === 1 && planned === 1 ? STREAM_TIME : `The finishing time of ${reader}`,
          at,
        ),
      ),
    ),
  ];
}

/** A sender finds the capacity by overflowing the queue, so this share of its segments may be dropped. */
const USUAL_DROPS = 0.03;

function overflowMeasure(trace: Trace): Measure {
  const value = stepsIn('discard', trace).filter(({ detail }) => detail.reason === 'queue full').length;
  const tolerance = USUAL_DROPS * trace.steps('accept').length;
  return harmMeasure('queue-drops', 'The number of segments dropped by a full queue', value, { tolerance });
}

/** When data, a SYN or a FIN was sent again. */
export function retransmissions(trace: Trace): readonly TrueTime[] {
  const sent = new Set<string>();
  return stepsIn('segment', trace).flatMap(({ at, process, detail: { flags, seq, again, probe } }) => {
    const key = `${process} ${flags} ${seq}`;
    const isRepeated = !probe && (again || sent.has(key));
    if (/SYN|FIN/.test(flags)) sent.add(key);
    return isRepeated ? [at] : [];
  });
}

export function garbledIn(trace: Trace): number {
  return stepsIn('deliver', trace).reduce((sum, { detail }) => sum + detail.data.split('#').length - 1, 0);
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const end = stateIn(tcpProcess, world, process);
  const peer = stateIn(tcpProcess, world, end?.peer);
  if (end === undefined || peer === undefined) return undefined;
  const state = String(world.processes.find(({ id }) => id === process)?.snapshot.value);
  const forgot = hasForgotten(process, trace) && say`${process} forgot its connection in a crash.`;
  if (state === 'timeWait') return { text: say`${process} waits for old segments to die out.` };
  if (state === 'closed' && end.quiet && !hasGivenUp(end, trace))
    return { text: joined([forgot, say`${process} waits for old segments to die out.`]), needs: [peer.id] };
  const quitter = [end, peer].find((one) => hasGivenUp(one, trace));
  const text = joined([
    state === 'listen' && forgot,
    state !== 'closed' &&
      say`${process} waits for ${state === 'listen' ? say`a SYN from ${peer.id}` : awaitedBy(end, peer)}.`,
    quitter && say`${quitter.id} has aborted its connection, and opens no new one.`,
  ]);
  return text === '' ? undefined : { text, needs: [peer.id] };
}

function awaitedBy(end: TcpContext, peer: TcpContext): Words {
  const { send, receive, total } = end;
  if (send.una === 0) return say`the ack of its SYN`;
  if (send.next > send.una) return say`the ack of ${send.una > total ? 'its FIN' : say`byte ${send.una}`}`;
  if (send.next <= total + Number(send.finished) && send.edge <= send.next) return say`${peer.id} to report room`;
  if (receive.unread !== '') return say`its application to read ${bytes(receive.unread.length)}`;
  if (receive.next <= peer.total) return say`byte ${receive.next}`;
  return isFinReceived(end) || end.closes ? say`its application to close` : say`the FIN of ${peer.id}`;
}

/** Whether an opener has aborted its last connection. */
function hasGivenUp(end: TcpContext, trace: Trace): boolean {
  const latest = (name: 'abort' | 'open') => stepsIn(name, trace, { process: end.id, latest: 1 })[0]?.id ?? -1;
  return end.opens && !opensAgain(end) && latest('abort') > latest('open');
}

/** Whether the end has crashed in its last connection. */
function hasForgotten(process: ProcessId, trace: Trace): boolean {
  const crash = eventsOfKind(trace, 'crash').findLast((id) => trace.lanes[trace.lane(id)] === process);
  if (crash === undefined || stepsIn('open', trace, { process }).some(({ id }) => id > crash)) return false;
  const [last] = stepsIn('state', trace.prefix(crash), { process, latest: 1 });
  return last !== undefined && !['CLOSED', 'LISTEN', 'TIME-WAIT'].includes(last.detail.state);
}
