/** How a run ends, for the streams, for the connections, and for the congestion window. */

import { say, type Words } from '#say';
import type { EndedRun, OutcomeTelling, ProcessId, Risk, RunSoFar, Trace, TrueTime, World } from '../../toolkit.ts';
import { count, eventsOfKind, inMs, joined, listOf, separated, statesIn } from '../../toolkit.ts';
import { avoidanceWindow, isSlowStart, lossThreshold, lossWindow, slowStartWindow } from '../algorithm/congestion.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { isEarly } from '../algorithm/receiving.ts';
import { usableWindow } from '../algorithm/sending.ts';
import { oldData } from '../claims/stream.ts';
import { coursesOf } from '../figures/congestion-chart.ts';
import { lostSegment, lostWindowUpdate, oldestSegment } from './segment-focus.ts';
import { bytesRead, directionsOf, garbledIn, retransmissions } from './work.ts';

export function streamOutcome(world: World, { trace, scenario, verdicts }: EndedRun): OutcomeTelling | undefined {
  const broken = verdicts.filter(({ holds }) => holds === false);
  const directions = directionsOf(world, trace).filter(({ planned }) => planned > 0);
  const [first] = directions;
  if (first === undefined || broken.some(({ type }) => type === 'safety')) return undefined;
  const short = directions.find(({ read, total, planned }) => read < total * planned);
  if (short !== undefined && broken.length > 0) {
    const text = say`${short.reader} has read only ${short.read} of ${bytes(short.total * short.planned)}. The stream is stuck.`;
    const { text: cause, ...marks } = whyStuck(short.reader, world, trace) ?? {};
    return {
      ...marks,
      result: 'allowed',
      text: joined([cause, text]),
      assumes: [isEarly, usableWindow],
      plain: text,
      isKey: true,
    };
  }
  if (garbledIn(trace) > 0)
    return { result: 'allowed', text: 'Some bytes were changed on the way, and were read as they arrived.' };
  const cut = directions.find(({ read, total, ends, planned }) => ends.length >= planned && read > total * ends.length);
  if (cut !== undefined) {
    const part = bytes(cut.read - cut.total * cut.ends.length);
    const text = say`${cut.reader} read ${part} of data that broke off. The complete stream of ${bytes(cut.total)} came over another connection.`;
    return { result: 'allowed', text };
  }
  const end = { result: 'fine', safe: tellProgress(world, trace) } as const;
  const endOf = ({ ends }: typeof first) => ends.at(-1) ?? 0;
  if (directions.length > 1) {
    const times = directions.map((one) => say`by ${one.reader} after ${inMs(endOf(one), 0)}`);
    return { ...end, isKey: true, text: say`All bytes were read: ${listOf(times)}.` };
  }
  const often = first.ends.length > 1 ? say`, once on each of ${first.ends.length} connections,` : '';
  const all = say`${first.reader} has read all ${bytes(first.total)} in order${often} after ${inMs(endOf(first), 0)}.`;
  if (scenario.protocol === 'tcp-flow') {
    const segments = count(stepsIn('accept', trace).length, 'segment');
    return { ...end, text: say`${all} They came in ${segments}, and its buffer never overflowed.` };
  }
  const repeats = retransmissions(trace).filter((at) => at <= endOf(first)).length;
  return {
    ...end,
    text: say`${all} That took ${repeats === 0 ? 'no retransmission' : count(repeats, 'retransmission')}.`,
  };
}

/** The lost segment that the sender of a stuck stream has done nothing about. */
function whyStuck(reader: ProcessId, world: World, trace: Trace): Omit<OutcomeTelling, 'result'> | undefined {
  const sender = statesIn(tcpProcess, world).find(({ peer }) => peer === reader);
  if (sender === undefined || sender.timing.tries + sender.timing.probes > 0) return undefined;
  const tell = (send: number | undefined, fault: Words, omission: Words) =>
    send === undefined ? undefined : { text: say`<fault>${fault}</fault>, and ${omission}.`, focus: { sends: [send] } };
  const { id, send } = sender;
  return send.next > send.una
    ? tell(lostSegment(trace, oldestSegment(sender)), say`A segment was lost`, say`no timer makes ${id} send it again`)
    : tell(lostWindowUpdate(trace, id), say`The ack that reported new room was lost`, say`${id} never asks again`);
}

export function connectionOutcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts, matches } = run;
  if (verdicts.some(({ holds }) => holds === false)) return undefined;
  if (matches.some(({ situation }) => situation === oldData.id)) {
    const risk = riskOfOldData(world, trace);
    return { result: 'allowed', text: joined(['A new connection accepted data of an old one.', risk?.text]), risk };
  }
  const hasData = bytesRead(world, trace) > 0;
  const [abort] = stepsIn('abort', trace, { latest: 1 });
  if (abort) {
    const cause = abort.detail.reason === 'no answer' ? 'no answer' : say`a reset`;
    const text = joined([
      say`${abort.process} had to abort a connection, because it got ${cause}.`,
      hasData && !unfinished(world, trace) && 'All data arrived nevertheless.',
    ]);
    return { result: 'allowed', text };
  }
  const opened = trace.lanes.map(
    (process) => stepsIn('state', trace, { process }).filter(({ detail }) => detail.state === 'ESTABLISHED').length,
  );
  const connections = opened.reduce(
    (sum, own, lane) => (lane % 2 === 0 ? sum + Math.max(own, opened[lane + 1] ?? 0) : sum),
    0,
  );
  const safe = tellProgress(world, trace);
  if (connections === 0) return { result: 'open', text: 'No connection has been opened.', safe };
  const text = joined([
    hasData && say`All data arrived after ${inMs(lastReadAt(trace), 0)}.`,
    connections > 1 && say`Each of the ${connections} connections needed its own handshake.`,
    'No end is still open.',
  ]);
  return { result: 'fine', text, safe };
}

/** TIME-WAIT protects the next connection only from segments that keep to their lifetime. */
function riskOfOldData(world: World, trace: Trace): Risk | undefined {
  const opener = statesIn(tcpProcess, world).find(({ opens, settings }) => opens && settings.connections > 1);
  if (opener === undefined) return undefined;
  const { msl } = opener.settings;
  const hasOutlived = eventsOfKind(trace, 'receive').some((id) => trace.at(id) - trace.at(trace.cause(id)) > msl);
  if (!hasOutlived) return undefined;
  const text = say`A segment took longer than the assumed lifetime of ${inMs(msl, 0)}, so old data can outlast TIME-WAIT.`;
  return { text, damage: oldData.id };
}

const GROWTH = [isSlowStart, slowStartWindow, avoidanceWindow];

export function congestionOutcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling | undefined {
  const courses = coursesOf(world, trace);
  const [first, second] = courses;
  if (first === undefined) return undefined;
  const title = unfinished(world, trace) ? undefined : 'All bytes arrive';
  const end = { result: 'fine', title, safe: tellProgress(world, trace), isKey: true } as const;
  if (second !== undefined) {
    const rates = [first, second].map(({ id, peer, total, roundTrip }) => {
      const reads = stepsIn('deliver', trace, { process: peer });
      const last = reads.at(-1);
      const time = last?.detail.to === total ? last.at : world.at;
      const rate = Math.round(
        (1e6 * reads.reduce((sum, { detail }) => sum + detail.data.length, 0)) / Math.max(1, time),
      );
      return say`${id} got ${rate} bytes/s${roundTrip === undefined ? '' : say` at ${inMs(roundTrip, 0)}`}`;
    });
    const both = say`${separated(rates, ', and ')}.`;
    // Other faults can matter more than the round trips.
    if (scenario.faults.some(({ kind }) => kind !== 'degrade'))
      return { ...end, text: say`Throughput and round trip: ${both}` };
    const text = say`Windows grow once per round trip. ${both}`;
    return { ...end, text, safe: both, assumes: GROWTH, plain: both };
  }
  const { id, cuts } = first;
  const timeouts = cuts.filter(({ reason }) => reason === 'timeout').length;
  const plain = say`${id} was done in ${inMs(lastReadAt(trace), 0)}, with ${count(retransmissions(trace).length, 'retransmission')}.`;
  if (cuts.length === 0)
    return {
      ...end,
      assumes: GROWTH,
      plain,
      text: say`${id} saw no loss and was done in ${inMs(lastReadAt(trace), 0)}. Its congestion window <now>doubles every round trip</now> up to ${first.settings.ssthresh} bytes, then grows by one segment a round trip.`,
    };
  if (timeouts > 0)
    return {
      ...end,
      assumes: [lossWindow, lossThreshold, isSlowStart],
      plain,
      text: say`${id} had ${count(timeouts, 'timeout')}. A timeout <fault>cuts the congestion window to one segment</fault>, and slow start begins again.`,
    };
  const isReordered =
    eventsOfKind(trace, 'lost').length === 0 && stepsIn('accept', trace).some(({ detail }) => detail.held);
  if (!cuts.some(({ lost }) => lost))
    return {
      ...end,
      text: say`${isReordered ? say`No segment was lost, but some arrived out of order. ` : ''}${id} took the duplicate acknowledgements for losses, and <fault>cut its congestion window</fault> ${count(cuts.length, 'time')}.`,
      assumes: [lossThreshold],
      plain,
    };
  return {
    ...end,
    text: say`${id} cannot see how much the path holds. It <now>grows its congestion window</now> until <fault>a segment is lost, then halves it</fault> and tries again.`,
    assumes: [...GROWTH, lossThreshold],
    plain,
  };
}

/** How far the streams have got, for an outcome with undone work. */
function tellProgress(world: World, trace: Trace): Words {
  const short = unfinished(world, trace);
  return short ? say`So far ${short.reader} has read ${bytes(short.read)}.` : 'All bytes were read.';
}

function unfinished(world: World, trace: Trace) {
  return directionsOf(world, trace).find(({ ends, planned }) => ends.length < planned);
}

function lastReadAt(trace: Trace): TrueTime {
  return stepsIn('deliver', trace, { latest: 1 })[0]?.at ?? 0;
}
