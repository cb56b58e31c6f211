/** What the stream promises: nothing wrong is delivered, nothing of an older connection, and in the end all of it. */

import type { Claim, EventId, Finding, LiveWorld, ProcessId, Situation, TrueTime } from '../../toolkit.ts';
import { broken, connectedBothWays, stateOf, undecided, upheld } from '../../toolkit.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { stepOf } from '../algorithm/messages.ts';
import type { TcpContext } from '../algorithm/state.ts';
import { textOf } from '../algorithm/stream.ts';
import { FOLLOWED, follow, NO_ORIGINS, type Origins, peerOf } from './segment-origins.ts';

interface Delivered {
  readonly origins: Origins;
  /** By process: bytes its application has of the connection it is in. */
  readonly places: Readonly<Record<ProcessId, number>>;
}

export const isPrefix: Claim<Delivered> = {
  id: 'prefix',
  claim: 'An application reads exactly the bytes that the other one wrote, in the same order.',
  source: 'RFC 9293 §3.4',
  on: [...FOLLOWED, 'deliver'],
  start: { origins: NO_ORIGINS, places: {} },
  observe(memory, world, event) {
    const step = stepOf(event);
    if (step?.name !== 'deliver') {
      const origins = follow(memory.origins, world, event);
      const fresh = step?.name === 'meet' ? { [step.process]: 0 } : {};
      return [{ origins, places: { ...memory.places, ...fresh } }, undefined];
    }
    const { process, detail } = step;
    const { from, to, data } = detail;
    const peer = peerOf(world, process) ?? '';
    const known = { ...memory, places: { ...memory.places, [process]: to } };
    const expected = textOf(peer, memory.origins.met[process] ?? 0, from, to);
    // A segment that outlives its lifetime can only be mistaken in a later connection.
    const isExcused = memory.origins.outlived && Object.values(memory.origins.own).some((connection) => connection > 1);
    if (isExcused || (expected === data && from === (memory.places[process] ?? 0) + 1)) return [known, undefined];
    const message = `${process} reads “${data}” as bytes ${from} to ${to}, but ${peer} wrote “${expected}”.`;
    return [known, broken([event.id], message)];
  },
};

export const noOldSegment: Claim<Origins> = {
  id: 'no-old-segment',
  claim:
    'A new connection never accepts data of an old one, as long as no segment is in flight for longer than its lifetime.',
  source: 'RFC 9293 §3.4.1',
  on: [...FOLLOWED, 'accept'],
  start: NO_ORIGINS,
  observe(memory, world, event) {
    const step = stepOf(event);
    if (step?.name !== 'accept') return [follow(memory, world, event), undefined];
    const { process } = step;
    const arrival = memory.last[process];
    const met = memory.met[process];
    if (arrival === undefined || memory.outlived || arrival.connection === met) return [memory, undefined];
    const message = `${process} accepts a segment of connection ${arrival.connection} in connection ${met}.`;
    return [memory, broken([arrival.event, arrival.received, event.id], message)];
  },
  inapplicable: ({ outlived }) => (outlived ? 'a segment was in flight for longer than its lifetime.' : undefined),
};

/** Unlike the claim, it also holds where a segment has outlived its lifetime. */
export const oldData: Situation<Origins> = {
  id: 'old-data',
  title: 'A new connection accepts data of an old one',
  on: [...FOLLOWED, 'accept'],
  start: NO_ORIGINS,
  observe(memory, world, event) {
    const step = stepOf(event);
    if (step?.name !== 'accept') return [follow(memory, world, event), undefined];
    const arrival = memory.last[step.process];
    const isOld = arrival !== undefined && arrival.connection !== memory.met[step.process];
    return [memory, isOld ? [arrival.event, arrival.received, event.id] : undefined];
  },
};

interface Progress {
  readonly delivered: Readonly<Record<ProcessId, number>>;
  readonly progressAt: TrueTime;
  readonly movedAt: TrueTime;
  readonly last: EventId;
  /** Segments received since the last progress. */
  readonly idle: Readonly<Record<ProcessId, number>>;
  readonly cutShort: boolean;
}

/** Segments each end may receive without anything coming of it. */
const ENOUGH = 10;
/** How long both ends may be silent at least, µs. */
const LONGEST = 1_500_000;

export const arrivesWhole: Claim<Progress> = {
  id: 'arrives-whole',
  claim: 'Every stream arrives complete, as long as both ends stay up and the network delivers segments.',
  source: 'RFC 9293 §3.8',
  on: ['deliver', 'accept', 'state', 'abort', 'crash', 'receive', 'timer', 'send', 'clock', 'discard'],
  start: { delivered: {}, progressAt: 0, movedAt: 0, last: 0, idle: {}, cutShort: false },
  observe(memory, world, event) {
    const { process = '' } = event;
    const moved = { ...memory, movedAt: world.now };
    if (event.kind === 'crash') return [{ ...memory, cutShort: true }, undefined];
    if (event.kind === 'receive')
      return [{ ...moved, idle: { ...memory.idle, [process]: (memory.idle[process] ?? 0) + 1 } }, undefined];
    const step = stepOf(event);
    if (step === undefined) return [moved, undefined];
    // The narrowest link is part of the network: while it drops the data, acknowledgements that arrive prove nothing.
    if (step.name === 'discard')
      return [step.detail.reason === 'queue full' ? { ...moved, idle: {} } : moved, undefined];
    if (step.name === 'abort') return [{ ...moved, cutShort: true }, undefined];
    const progress = { ...moved, progressAt: world.now, last: event.id, idle: {} };
    if (step.name !== 'deliver') return [progress, undefined];
    const { from, to } = step.detail;
    const count = (memory.delivered[process] ?? 0) + to - from + 1;
    return [{ ...progress, delivered: { ...memory.delivered, [process]: count } }, undefined];
  },
  conclude: judge,
};

function judge(memory: Progress, world: LiveWorld): Finding {
  const violated = (message: string): Finding => broken([memory.last], message);
  if (memory.cutShort) return undecided('A connection was aborted.');
  const openers = world.processes.flatMap((id) => endOf(world, id) ?? []).filter(({ opens }) => opens);
  const opener = openers.find((one) => !isWhole(memory, one, world));
  if (opener === undefined) return upheld();
  const { id, peer = '' } = opener;
  const reachable = connectedBothWays(world, id, peer);
  if (!reachable || world.statusOf(id) !== 'up' || world.statusOf(peer) !== 'up')
    return undecided('The two ends cannot reach each other.');
  const ends = [opener, endOf(world, peer) ?? opener];
  // Each end waits by its own clock.
  const rests = ends.map((end) => longestRest(end) / (1 + Math.min(world.driftOf(end.id), 0) / 1_000_000));
  const longest = Math.max(LONGEST, ...rests);
  if (world.now - memory.movedAt > longest) return violated(`${id} and ${peer} have stopped, and bytes are missing.`);
  const isIdle = ends.every((one) => (memory.idle[one.id] ?? 0) > ENOUGH);
  return isIdle && world.now - memory.progressAt > longest
    ? violated(`Segments arrive at ${id} and ${peer}, but no bytes are delivered.`)
    : undecided('The run ends before the streams do.');
}

/** The longest an end may do nothing and be right: it waits for an answer, for its application, or in TIME-WAIT. */
function longestRest({ timing, settings: { msl, idle, linger, readEvery } }: TcpContext): number {
  return 1.2 * Math.max(timing.rto, 2 * msl, idle, linger, readEvery);
}

function isWhole({ delivered }: Progress, opener: TcpContext, world: LiveWorld): boolean {
  const { connections } = opener.settings;
  const ends = [opener, endOf(world, opener.peer ?? '') ?? opener];
  return (
    opener.connection === connections &&
    ends.every(({ peer = '', total }) => (delivered[peer] ?? 0) >= total * connections)
  );
}

function endOf(world: LiveWorld, process: ProcessId): TcpContext | undefined {
  return stateOf(tcpProcess, world.snapshotOf(process));
}
