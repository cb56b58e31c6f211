/** Holds a client’s corrections against true time, which only the lab knows. */

import { say, type Words } from '#say';
import type { EventId, ProcessId, Trace, TrueTime, World } from '../../toolkit.ts';
import { amount, eventsOfKind, roundedLength, statesIn } from '../../toolkit.ts';
import { ntpProcess } from '../algorithm/machine.ts';
import { type Correction, lastSent, stepsIn } from '../algorithm/messages.ts';
import { readExchange } from './exchange-reading.ts';

/** A smaller error is ordinary jitter, µs. */
export const NOTICEABLE = 10_000;

/** `before` and `after`: by how much the clock is ahead of true time, µs. A slew takes a while to reach `after`. */
export interface Judged extends Correction {
  readonly id: EventId;
  readonly at: TrueTime;
  readonly process: ProcessId;
  readonly before: number;
  readonly after: number;
}

export function correctionsIn(trace: Trace, filter?: Parameters<typeof stepsIn>[2]): readonly Judged[] {
  return stepsIn('adjust', trace, filter).map(({ detail, ...step }) => {
    const before = trace.clock(step.id) - step.at;
    return { ...detail, ...step, before, after: before + detail.by };
  });
}

export function spoils({ before, after }: Judged): boolean {
  return Math.abs(after) - Math.abs(before) > NOTICEABLE;
}

export function serversIn(world: World): readonly ProcessId[] {
  return statesIn(ntpProcess, world)[0]?.servers ?? [];
}

export function isSlewing({ processes }: World, process: ProcessId): boolean {
  return processes.some(({ id, timers }) => id === process && timers.some(({ name }) => name === 'slewEnd'));
}

export function errorText(error: number): string {
  return error === 0 ? 'right' : `${amount(Math.abs(error))} ${error < 0 ? 'behind' : 'ahead'}`;
}

/** Names a cause only if it alone explains nearly all of the error that the correction leaves. */
export function causeOf({ id, process, agreeing: [server], after }: Judged, trace: Trace): Words | undefined {
  const before = trace.prefix(id);
  const request = lastSent('Request', before, ({ from, to }) => from === process && to === server);
  const [t1, t2, t3, t4] = request ? readExchange(before, request.send).timestamps : [];
  if (!t1 || !t2 || !t3 || !t4) return undefined;
  const explains = (error: number) => Math.abs(after - error) < Math.abs(after) / 5;
  if (explains(t3.reading - t3.at)) return say`The clock of ${server} was ${errorText(t3.reading - t3.at)}.`;
  const out = t2.at - t1.at;
  const back = t4.at - t3.at;
  if (!explains((out - back) / 2)) return undefined;
  const slow = out > back ? t2 : t4;
  const lane = trace.lane(slow.event);
  const times = say`${roundedLength(out)} there, ${roundedLength(back)} back`;
  return eventsOfKind(trace, 'resume').some((one) => trace.lane(one) === lane && trace.at(one) === slow.at)
    ? say`The pause of ${trace.lanes[lane]} made the ${out > back ? 'request' : 'reply'} look slow: ${times}.`
    : say`NTP cannot see that one direction was slower: ${times}.`;
}

export function whyUndecided(
  { answered, of }: { readonly answered: number; readonly of: number },
  [first]: readonly ProcessId[],
): Words {
  if (answered === 0) return say`No reply came from ${of === 1 ? first : 'any server'} in time`;
  if (of === 1) return say`The timestamps gave a negative delay`;
  if (2 * answered <= of) return say`Only ${answered} of ${of} servers replied in time, which is not a majority`;
  return say`${answered} of ${of} servers replied, but <fault>no majority agreed</fault>`;
}
