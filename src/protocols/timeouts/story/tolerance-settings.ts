/** Why a changed setting has its effect on this run. */
import { lengthText, roundedLength } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, type SettingChange, type Trace } from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import * as strings from '../strings.ts';

export function ofSetting(change: SettingChange, run: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (change.name !== 'timeout' && change.name !== 'network.delay') return undefined;
  if (scenario.faults.some((one) => 'process' in one && scenario.clients.includes(one.process))) return undefined;
  const timeout = Number(scenario.options.timeout ?? options.timeout.fallback);
  const trips = roundTripsIn(trace);
  const slowest = Math.max(0, ...trips.values());
  const reports = stepsIn('report', trace);
  if (slowest > timeout && reports.length > 0) return strings.replyTooLate(roundedLength(slowest), lengthText(timeout));
  if (reports.length === 0)
    return slowest > 0 && slowest < timeout
      ? strings.repliesInTime(roundedLength(slowest), lengthText(timeout))
      : undefined;
  const isUnanswered = reports.every(({ process, detail }) => !trips.has(`${process} ${detail.request}`));
  const isFailure = eventsOfKind(trace, 'lost').length >= reports.length;
  return change.name === 'timeout' && isUnanswered && isFailure ? strings.noReplyAtAll : undefined;
}

/** The time from each request to its first reply, by client and request number. */
function roundTripsIn(trace: Trace): ReadonlyMap<string, number> {
  const keyOf = (type: 'Request' | 'Reply', id: number) =>
    `${trace.lanes[trace.lane(id)]} ${payloadAt(type, trace, id)?.request}`;
  const sends = eventsOfKind(trace, 'send').filter((id) => trace.word(id) === 'Request');
  const sentAt = new Map(sends.map((id) => [keyOf('Request', id), trace.at(id)]));
  const replies = eventsOfKind(trace, 'receive').filter((id) => trace.word(id) === 'Reply');
  return new Map(
    replies
      .toReversed()
      .map((id) => [keyOf('Reply', id), trace.at(id) - (sentAt.get(keyOf('Reply', id)) ?? trace.at(id))]),
  );
}
