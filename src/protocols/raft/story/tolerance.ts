/** A majority is enough, no message counts twice, and only leases depend on the rate of a clock. */
import { timeText } from '../../../core/base/words.ts';
import {
  durationsOnly,
  type EventId,
  type Fault,
  majorityNeed,
  type RunSoFar,
  successions,
  type Tolerance,
  type Trace,
  timersOnly,
} from '../../../core/sim/define.ts';
import { extensionsIn } from '../algorithm/admin.ts';
import { lastReceived, payloadAt, stepsIn } from '../algorithm/messages.ts';
import * as reasons from './reason-strings.ts';
import { slowsDown } from './slow-server.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario }) => (extensionsIn(scenario).includes('membership') ? [] : [majorityNeed(scenario.processes)]),
  recoveries: ({ trace }) => successions(electionsIn(trace)),
  ofClock: (fault, { scenario }) => (scenario.options.reads === 'lease' ? durationsOnly(fault) : timersOnly(fault)),
  ofFault(fault, run) {
    const detour = tellCutFromLeader(fault, run, run.hit);
    if (detour) return { text: detour, isTolerated: false };
    const text = whyHarmless(fault, run, run.hit);
    return text ? { text, isTolerated: true, isOnlyIfHarmless: true } : undefined;
  },
};

function electionsIn(trace: Trace) {
  return stepsIn('role', trace).filter(({ detail }) => detail.role === 'leader');
}

/** A cut keeps a client's write from the leader, which stays in office. */
function tellCutFromLeader(fault: Fault, { trace }: RunSoFar, hit: readonly EventId[]): string | undefined {
  if (fault.kind !== 'cut') return undefined;
  const send = hit.find((id) => payloadAt('Request', trace, id)?.op === 'write');
  if (send === undefined) return undefined;
  const client = trace.lanes[trace.from(send)] ?? '';
  const leader = trace.lanes[trace.to(send)] ?? '';
  const redirect = lastReceived('Reply', trace, ({ to, at, payload }) => {
    return (
      to === client && !payload.done && payload.leader === leader && at > fault.at && at < (fault.until ?? Infinity)
    );
  });
  const last = stepsIn('role', trace, { process: leader }).findLast(({ at }) => at < (fault.until ?? Infinity));
  return redirect && last?.detail.role === 'leader' ? reasons.onlyLeaderWrites(leader, client) : undefined;
}

function whyHarmless(fault: Fault, run: RunSoFar, [send, second]: readonly EventId[]): string | undefined {
  const single = second === undefined ? send : undefined;
  switch (fault.kind) {
    case 'duplicate':
      return single === undefined ? undefined : ofCopy(run.trace, single);
    case 'drop':
    case 'delay':
      return single === undefined
        ? undefined
        : ofMissing(run.trace, single, fault.kind === 'delay' ? fault.by : Infinity);
    case 'trigger':
      return fault.timer === 'heartbeat' ? reasons.earlyHeartbeat : undefined;
    case 'slow':
    case 'degrade': {
      const leader = steadyLeader(fault, run.trace);
      const slow = run.scenario.processes.find((id) => slowsDown(fault, id));
      return leader && slow && !slowsDown(fault, leader) ? reasons.skipsSlowServer(slow) : undefined;
    }
    case 'crash':
    case 'pause':
    case 'isolate':
    case 'cut': {
      // The lab counts the servers that remain, unless the voters change or a link is cut one way.
      const isCounted = !extensionsIn(run.scenario).includes('membership') && (fault.kind !== 'cut' || fault.bothWays);
      const ends = fault.kind === 'cut' ? [fault.from, fault.to] : [fault.process];
      const isAmongServers = send !== undefined && ends.every((id) => run.scenario.processes.includes(id));
      const leader = !isCounted && isAmongServers && steadyLeader(fault, run.trace);
      return leader ? reasons.majorityGoesOn(leader) : undefined;
    }
    default:
      return undefined;
  }
}

/** The server that keeps its office while the fault lasts, and commits in that time. */
function steadyLeader(
  { at, until = Infinity }: { at: number; until?: number | undefined },
  trace: Trace,
): string | undefined {
  const elected = electionsIn(trace).findLast((one) => one.at < until);
  if (elected === undefined || (elected.at > at && electionsIn(trace)[0]?.id !== elected.id)) return undefined;
  const { process, id } = elected;
  const isDeposed = stepsIn('role', trace, { process }).some((one) => one.id > id && one.at < until);
  const commits = stepsIn('commit', trace, { process }).some((one) => one.id > id && one.at > at && one.at < until);
  return commits && !isDeposed ? process : undefined;
}

function ofCopy(trace: Trace, send: EventId): string | undefined {
  if (payloadAt('RequestVote', trace, send)) return reasons.oneVotePerTerm;
  if (payloadAt('RequestVoteReply', trace, send)?.granted) return reasons.countsVoterOnce;
  if (payloadAt('AppendEntries', trace, send)?.entries.length) return reasons.keepsKnownEntries;
  if (payloadAt('AppendEntriesReply', trace, send)?.success) return reasons.countsFollowerOnce;
  const op = payloadAt('Request', trace, send)?.op;
  return op === 'write' || op === 'append' ? reasons.appliesRequestOnce : undefined;
}

/** The message is missing for `length`. */
function ofMissing(trace: Trace, send: EventId, length: number): string | undefined {
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  const sentAt = trace.at(send);
  if (payloadAt('AppendEntries', trace, send)?.entries.length === 0) {
    const role = stepsIn('role', trace, { process: to }).find(({ id }) => id > send)?.id ?? trace.length;
    for (let id = trace.next('receive', send, role); id < role; id = trace.next('receive', id + 1, role))
      if (trace.word(id) === 'AppendEntries' && trace.to(id) === trace.to(send) && trace.cause(id) >= send)
        return reasons.heartbeatIsSpare(to, timeText(trace.at(id)));
    return undefined;
  }
  const request = payloadAt('RequestVote', trace, send);
  const reply = payloadAt('RequestVoteReply', trace, send);
  const term = request?.term ?? (reply?.granted ? reply.term : undefined);
  const candidate = request ? from : to;
  const wins = electionsIn(trace).some(
    ({ process, detail, at }) => process === candidate && detail.term === term && at < sentAt + length,
  );
  return wins ? reasons.winsWithoutVote(candidate, request ? to : from) : undefined;
}
