/** Tells which timestamp a write gets, how long it waits, and whether timestamps have the order of the writes. */

import { joined } from '../../../core/base/words.ts';
import {
  type OutcomeTelling,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { scanSince } from '../../../draw/scene/plot/parts.ts';
import { wipedAt } from '../../common/past-events.ts';
import { truetimeServer } from '../algorithm/machine.ts';
import { detailOf, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { latestWrites, missesTrueTime, scanWrites, type Write, wholeMs } from './writes.ts';

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  const { process } = event;
  const prepared = detailOf('prepare', event);
  if (prepared !== undefined) {
    const { key, value, earliest, latest, timestamp } = prepared;
    const hurries = stateIn(truetimeServer, world(), process)?.neverWaits;
    const stamp = `timestamp ${wholeMs(timestamp)}`;
    const isWrong = event.at < earliest || event.at > latest;
    const truth = isWrong ? `, but it is really ${wholeMs(event.at)} ms` : '';
    const raised = timestamp > latest ? ', above all that it gave or promised before,' : '';
    return {
      title: `Timestamp ${wholeMs(timestamp)}`,
      text: `The clock of ${process} says ${wholeMs(earliest)} to ${wholeMs(latest)} ms${truth}. ${key}=${value} gets ${stamp}${hurries ? '.' : `${raised} and waits.`}`,
      phrases: { now: stamp },
    };
  }
  const committed = detailOf('commit', event);
  if (committed === undefined) return ofDelay(event, world, past);
  const [early, late] = misordered(latestWrites(past).filter(({ known }) => known !== undefined))[0] ?? [];
  if (early && late) return { ...wrongOrder(early, late), weight: 'harm' };
  const write = `${committed.key}=${committed.value}`;
  return event.at <= committed.timestamp
    ? {
        title: 'A reply too early',
        text: `${process} replies before the timestamp of ${write} has passed. A later write can get a lower one.`,
        phrases: { fault: 'replies before' },
        weight: 'key',
      }
    : (ofThroughput(latestWrites(past), event.at) ?? {
        title: `${write} commits`,
        text: `The timestamp of ${write} is now in the past. ${process} replies.`,
        phrases: { settled: 'in the past' },
      });
}

/** The events that hold a request up. */
function ofDelay(event: TraceEvent, world: () => World, past: Trace): Telling | undefined {
  const { id, process = '' } = event;
  if (event.kind === 'step' && event.name === 'give-up')
    return {
      text: `${process} has no reply, and gives up. It cannot know whether its request took effect.`,
      title: `${process} gives up`,
      weight: 'harm',
    };
  const isRetry = payloadAt('Request', past, id) && past.kind(id - 1) === 'timer' && past.cause(id) === id - 1;
  if (event.kind === 'send' && isRetry)
    return {
      text: `${process} has no reply from ${event.to}, and sends its request again.`,
      title: `${process} retries`,
    };
  if (event.kind !== 'crash' && (event.kind !== 'timer' || event.timer !== 'commitWait')) return undefined;
  const pending = stateIn(truetimeServer, world(), process)?.pending;
  if (!pending || pending.timestamp !== stepsIn('prepare', past, { process, latest: 1 })[0]?.detail.timestamp)
    return undefined;
  const write = `${pending.key}=${pending.value}`;
  if (event.kind === 'timer')
    return {
      text: `By the clock of ${process}, the timestamp of ${write} is not surely past yet. ${process} waits on.`,
      title: 'The wait goes on',
    };
  const consequence = `${process} forgets ${write}, which was still in its commit wait.`;
  return { text: `${process} crashes. ${consequence}`, consequence, title: `${process} crashes` };
}

export function outcome(_world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const writes = scanSince(scanWrites(), trace, 0).filter(({ known }) => known !== undefined);
  const [early, late] = misordered(writes)[0] ?? [];
  if (early && late) return { ...wrongOrder(early, late), result: 'harm', isKey: true };
  const lost = lostWrite(writes, { scenario, trace });
  if (lost)
    return { result: 'harm', text: `${lost.server} lost its disk, and with it the committed write ${lost.label}.` };
  const [first, second] = writes.slice(-2);
  if (first === undefined || second === undefined)
    return {
      result: trace.operations.length === 0 ? 'open' : 'fine',
      text: 'Fewer than two writes are done, so there is no order to check.',
    };
  const { known = 0 } = first;
  if (known >= second.at)
    return {
      result: 'fine',
      title: 'Concurrent writes',
      text: `The two writes overlap: ${first.label} was not done before ${second.label} began, so either order of their timestamps is right.`,
      isKey: true,
    };
  const shown = second.timestamp - first.timestamp < 1000 ? (micros: number) => micros / 1000 : wholeMs;
  const higher = `higher timestamp: ${shown(second.timestamp)} > ${shown(first.timestamp)}`;
  const end = {
    result: 'fine',
    title: 'The right order',
    isKey: ofThroughput([first, second], second.known ?? 0) === undefined,
    safe: 'The timestamps are in order.',
  } as const;
  // The wait explains the order only if it took its planned time, and both clocks kept their bound.
  const isAsPlanned =
    scenario.flaws.length === 0 && wholeMs(known - first.at) === wholeMs(first.timestamp - first.earliest);
  if (!isAsPlanned || [first, second].some(missesTrueTime))
    return {
      ...end,
      text: `${second.label} was stamped after ${first.label} and has the ${higher}.`,
      phrases: { now: higher },
    };
  const waits = `waits ${wholeMs(known - first.at)} ms`;
  return {
    ...end,
    text: `${first.server} ${waits}, until the timestamp of ${first.label} is surely past. So the later write ${second.label} gets a ${higher}.`,
    phrases: { settled: waits, now: higher },
  };
}

/** The last committed write that a wipe has erased. */
export function lostWrite(writes: readonly Write[], run: RunSoFar): Write | undefined {
  return writes.findLast(({ server, known = Infinity }) => known < wipedAt(run, server));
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

function wrongOrder(early: Write, late: Write): Telling {
  const off = [early.at < early.earliest && early, late.at > late.latest && late].find((write) => write !== false);
  const cause = off
    ? `The clock of ${off.server} is off by more than ε, the assumed limit.`
    : early.known === early.at && `${early.server} replied without a commit wait.`;
  const fault = `its timestamp is ${late.timestamp < early.timestamp ? 'lower' : 'not higher'}`;
  return {
    title: 'The wrong order',
    text: joined([
      cause,
      `${late.label} was stamped after ${early.label} had committed, but ${fault}: ${wholeMs(late.timestamp)} against ${wholeMs(early.timestamp)}.`,
    ]),
    phrases: { fault },
  };
}

/** Two writes of one server that follow each other closely show what the wait costs. */
function ofThroughput([first, second]: readonly Write[], now: number): Telling | undefined {
  if (first?.known === undefined || second?.known !== now || first.server !== second.server) return undefined;
  const wait = wholeMs(second.latest - second.earliest);
  if (wait === 0 || wholeMs(now - second.at) !== wait || wholeMs(second.at - first.known) > wait) return undefined;
  const settled = `waits ${wait} ms`;
  return {
    title: 'The cost of waiting',
    text: `A clock may be off by ${wait / 2} ms, so each write ${settled}. ${second.server} does one write at a time, so it manages at most ${Math.ceil(1000 / wait)} per second.`,
    phrases: { settled },
    weight: 'key',
  };
}
