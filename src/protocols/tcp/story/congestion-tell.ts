/** Tells how the congestion window grows and why it is cut. */

import { count, inMs } from '../../../core/base/words.ts';
import type {
  OutcomeTelling,
  RunSoFar,
  Scenario,
  Telling,
  Trace,
  TraceEvent,
  World,
} from '../../../core/sim/define.ts';
import { eventsOfKind } from '../../../core/sim/define.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { stepOf, stepsIn, stepsNamed, type TcpStep } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import { coursesOf } from '../figures/congestion-plot.ts';
import { tellBreakdown, tellReopening } from './breakdown-tell.ts';
import { ofFault } from './tell.ts';
import { lastReadAt, tellProgress } from './work.ts';

/** The standard term, the same in every sentence. */
const WINDOW = 'congestion window';

export function tellCongestion(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  trace: Trace,
): Telling | undefined {
  const step = stepOf(event);
  const told =
    ofFault(event, { scenario, trace }) ??
    tellBreakdown(event) ??
    tellReopening(event, trace) ??
    (step && ofStep(step, world, { scenario, trace }));
  return told && { ...told, focus: { chain: 1, effects: false } };
}

function ofStep(step: TcpStep, world: () => World, run: RunSoFar): Telling | undefined {
  const mss = Number(run.scenario.options.mss ?? options.mss.fallback);
  const { process } = step;
  if (step.name === 'discard' && step.detail.reason === 'queue full')
    return {
      title: 'The queue overflows',
      text: 'The path is full: the queue of its narrowest link drops a segment.',
      phrases: { fault: 'drops a segment' },
    };
  if (step.name === 'state' && step.detail.state === 'SYN-SENT')
    return {
      title: 'A small window',
      text: `${process} does not know how much the network can take. It starts with a small ${WINDOW}.`,
      weight: 'detail',
    };
  if (step.name !== 'window') return undefined;
  const { cwnd, ssthresh, reason } = step.detail;
  switch (reason) {
    case 'slow-start':
      return {
        title: 'Slow start',
        text: `Slow start: the ${WINDOW} of ${process} doubles every round trip.`,
        phrases: { now: 'doubles every round trip' },
        weight: cwnd < 8 * mss ? 'detail' : 'turn',
      };
    case 'avoidance':
      if (cwnd > ssthresh + 4 * mss) return undefined;
      return {
        title: 'Slow growth',
        text: `Above ${ssthresh} bytes the ${WINDOW} of ${process} grows by only one segment a round trip.`,
        phrases: { now: 'one segment a round trip' },
        weight: cwnd < ssthresh + 3 * mss ? 'detail' : 'turn',
      };
    case 'fast-retransmit': {
      // The new size is half of what is in flight, which can be much less than the window.
      const before = stepsIn('window', run.trace, { process, events: step.id, latest: 1 })[0]?.detail.cwnd ?? 0;
      const isHalf = Math.abs(before - 2 * ssthresh) <= before / 5;
      const fault = `${isHalf ? 'halves' : 'sets'} its ${WINDOW}`;
      return {
        title: isHalf ? 'The window is halved' : 'Fast retransmit',
        text: `Three duplicate acknowledgements: ${process} thinks a segment is lost and ${fault} to ${ssthresh} bytes.`,
        phrases: { fault },
        weight: 'key',
      };
    }
    case 'timeout':
      return {
        title: 'Timeout',
        text: `${tellOddTimeout(step, world(), run) ?? 'No acknowledgement came in time:'} ${process} starts again with a ${WINDOW} of one segment.`,
        phrases: { fault: 'starts again' },
        weight: 'key',
      };
    default:
      return undefined;
  }
}

export function congestionOutcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling | undefined {
  const courses = coursesOf(world, trace);
  const [first, second] = courses;
  if (first === undefined) return undefined;
  const end = { result: 'fine', title: 'All bytes arrive', safe: tellProgress(world, trace), isKey: true } as const;
  if (second !== undefined) {
    const rates = [first, second].map(({ id, peer, total, roundTrip }) => {
      const reads = stepsNamed(trace, 'deliver', peer);
      const last = reads.at(-1);
      const time = last?.detail.to === total ? last.at : world.at;
      const rate = Math.round(
        (1e6 * reads.reduce((sum, { detail }) => sum + detail.data.length, 0)) / Math.max(1, time),
      );
      return `${id} got ${rate} bytes/s${roundTrip === undefined ? '' : ` at ${inMs(roundTrip, 0)}`}`;
    });
    const both = `${rates.join(', and ')}.`;
    // Other faults can matter more than the round trips.
    if (scenario.faults.some(({ kind }) => kind !== 'degrade'))
      return { ...end, text: `Throughput and round trip: ${both}` };
    const text = `Windows grow once per round trip. ${both}`;
    return { ...end, text, safe: text };
  }
  const { id, cuts } = first;
  const timeouts = cuts.filter(({ reason }) => reason === 'timeout').length;
  if (cuts.length === 0)
    return {
      ...end,
      text: `${id} saw no loss and was done in ${inMs(lastReadAt(trace), 0)}. Its ${WINDOW} doubles every round trip up to ${first.settings.ssthresh} bytes, then grows by one segment a round trip.`,
      phrases: { now: 'doubles every round trip' },
    };
  if (timeouts > 0)
    return {
      ...end,
      text: `${id} had ${count(timeouts, 'timeout')}. A timeout cuts the ${WINDOW} to one segment, and slow start begins again.`,
      phrases: { fault: 'cuts the congestion window to one segment' },
    };
  const isReordered =
    eventsOfKind(trace, 'lost').length === 0 && stepsNamed(trace, 'accept').some(({ detail }) => detail.held);
  if (!cuts.some(({ lost }) => lost))
    return {
      ...end,
      text: `${isReordered ? 'No segment was lost, but some arrived out of order. ' : ''}${id} took the duplicate acknowledgements for losses, and cut its ${WINDOW} ${count(cuts.length, 'time')}.`,
      phrases: { fault: 'cut its congestion window' },
    };
  return {
    ...end,
    text: `${id} cannot see how much the path holds. It grows its ${WINDOW} until a segment is lost, then halves it and tries again.`,
    phrases: { now: 'grows its congestion window', fault: 'a segment is lost, then halves it' },
  };
}
