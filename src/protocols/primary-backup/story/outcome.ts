/** What the clients are left with: lost writes, stale reads, or neither. */

import { count, listOf } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type EventId,
  type Measure,
  type OutcomeTelling,
  operationWork,
  type RunSoFar,
  statesIn,
  type Trace,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { damageCount } from '../../common/request-words.ts';
import { countStaleReads, serviceWork } from '../../common/store-work.ts';
import { monitor } from '../algorithm/failover.ts';
import { contains } from '../algorithm/log.ts';
import { misses, type Of, pairText, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { outageOf } from './work.ts';

type Answer = Of<'Reply'>['payload'];

/** How many of the latest answers are searched for a write that a read misses. */
const RECALLED = 32;

export function outcome(world: World, { trace, matches, verdicts }: EndedRun): OutcomeTelling | undefined {
  const newest = newestLog(world);
  if (newest === undefined || verdicts.some(({ holds }) => holds === false)) return undefined;
  const lost = lostWrites(newest, trace);
  if (lost.length > 0) {
    const fault = `${writesText(lost)} got an ok and ${lost.length === 1 ? 'is' : 'are'} lost.`;
    const reason = newest.options.ack === 'primary' ? ' ack=primary allows that: the primary waits for no backup.' : '';
    return { result: 'harm', title: 'Ok, but lost', text: fault + reason, phrases: { fault } };
  }
  if (matches.some(({ situation }) => situation === 'stale-read')) {
    const fault = 'A read missed a write that already had its ok.';
    return {
      result: 'harm',
      title: 'A read was stale',
      text: `${fault} reads=${newest.options.reads} allows that.`,
      phrases: { fault },
    };
  }
  if (trace.operations.length === 0) return { result: 'open', text: 'No client sent a request.' };
  const settled = 'Every request is answered, and no write is lost.';
  return {
    result: 'fine',
    title: 'Nothing is lost',
    text: settled,
    phrases: { settled },
    safe: 'No write with an ok is lost.',
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), serviceWork(world, outageOf(world))];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const newest = newestLog(world);
  return [
    damageCount('lost writes', newest ? lostWrites(newest, trace).length : 0),
    damageCount('stale reads', countStaleReads(trace)),
    { name: 'The monitor’s choice of primary at the end', text: statesIn(monitor, world)[0]?.primary ?? 'nobody' },
  ];
}

/** The server with the log of the newest primary, which may be down or fenced by now. */
export function newestLog(world: World): Server | undefined {
  return statesIn(server, world).sort(
    (one, other) => other.logEpoch - one.logEpoch || other.log.length - one.log.length || other.commit - one.commit,
  )[0];
}

/** The writes that got an ok and that this server lacks. */
export function lostWrites({ log }: Server, trace: Trace): readonly Answer[] {
  return stepsIn('seen', trace)
    .filter(({ process, detail }) => detail.op === 'write' && !contains(log, { ...detail, client: process }))
    .map(({ detail }) => detail);
}

/** A write that got its ok before the read began, and that the read misses. */
export function missedWrite(read: { readonly id: EventId; readonly detail: Answer }, trace: Trace): Answer | undefined {
  const isStart = (call: EventId) => trace.lane(call) === trace.lane(read.id) && trace.kind(call) === 'invoke';
  return stepsIn('seen', trace, { latest: RECALLED }).findLast(
    ({ id, detail }) =>
      detail.op === 'write' && misses(read.detail, detail) && id < read.id && trace.calls(id, read.id).some(isStart),
  )?.detail;
}

export function writesText(writes: readonly Answer[]): string {
  return writes.length > 3 ? count(writes.length, 'write') : listOf(writes.map(pairText));
}
