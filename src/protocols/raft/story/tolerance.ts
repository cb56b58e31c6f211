/** A majority is enough, no message counts twice, and only leases depend on the rate of a clock. */
import type { Words } from '#say';
import { timeText } from '../../../core/base/words.ts';
import {
  durationsOnly,
  type EventId,
  eventsOfKind,
  type Fault,
  harmful,
  ifHarmless,
  majorityNeed,
  type RunSoFar,
  silences,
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
  despite: [
    'fixed-timeout',
    'forget-vote',
    'no-up-to-date-check',
    'no-consistency-check',
    'leader-drops-entries',
    'commit-old-terms',
    'leader-reads-locally',
    'forget-session',
    'switch-at-once',
    'change-before-commit',
  ],
  needs: ({ scenario }) => (extensionsIn(scenario).includes('membership') ? [] : [majorityNeed(scenario.processes)]),
  recoveries: ({ trace }) => successions(electionsIn(trace)),
  ofClock(fault, { scenario: { options, processOptions } }) {
    const hasLease = [options, ...Object.values(processOptions)].some(({ reads }) => reads === 'lease');
    return hasLease ? durationsOnly(fault) : timersOnly(fault);
  },
  ofFault: (fault, run) =>
    harmful(tellCutFromLeader(fault, run, run.hit)) ||
    tellUnanswered(fault, run, run.hit) ||
    ifHarmless(whyHarmless(fault, run, run.hit)),
};

function electionsIn(trace: Trace) {
  return stepsIn('role', trace).filter(({ detail }) => detail.role === 'leader');
}

/** A cut keeps a client's write from the leader, which stays in office. */
function tellCutFromLeader(fault: Fault, { trace }: RunSoFar, hit: readonly EventId[]): Words | undefined {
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

/** The fault silences a server that never leads, and a client that has asked it goes on to another. */
function tellUnanswered(fault: Fault, { scenario, trace }: RunSoFar, hit: readonly EventId[]): Words | undefined {
  if (!silences(fault)) return undefined;
  const { process, at, until = Infinity } = fault;
  if (
    !scenario.processes.includes(process) ||
    electionsIn(trace).some((one) => one.process === process && one.at < until)
  )
    return undefined;
  const lane = trace.lanes.indexOf(process);
  const requests = eventsOfKind(trace, 'send').filter((id) => trace.word(id) === 'Request');
  const isHit = (id: EventId) =>
    fault.kind === 'pause' ? at <= trace.at(id) && trace.at(id) < until : hit.includes(id);
  const asked = requests.find((id) => trace.to(id) === lane && isHit(id));
  if (asked === undefined) return undefined;
  const next = requests.find((id) => id > asked && trace.from(id) === trace.from(asked));
  if (next === undefined || trace.to(next) === lane || trace.kind(trace.cause(next)) !== 'timer') return undefined;
  // Without a working leader, no other server would have answered either.
  const goesOn = stepsIn('commit', trace).some((one) => one.id > next && one.at < until);
  return goesOn ? reasons.asksAnother(trace.lanes[trace.from(asked)] ?? '', process) : undefined;
}

function whyHarmless(fault: Fault, run: RunSoFar, [send, second]: readonly EventId[]): Words | undefined {
  const single = second === undefined ? send : undefined;
  switch (fault.kind) {
    case 'duplicate':
      return single === undefined ? undefined : ofCopy(run, single);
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
      // With two servers, or beside another fault, every majority may need the slow one.
      const isSpare = run.scenario.processes.length > 2 && run.scenario.faults.length === 1;
      return isSpare && leader && slow && !slowsDown(fault, leader) ? reasons.skipsSlowServer(slow) : undefined;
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
  const stops = eventsOfKind(trace, 'crash').some(
    (one) => one > id && trace.at(one) < until && trace.lanes[trace.lane(one)] === process,
  );
  const appends = stepsIn('append', trace, { process }).filter((one) => one.id > id && one.at > at && one.at < until);
  const commits = stepsIn('commit', trace, { process });
  const keepsUp =
    commits.some((one) => one.id > (appends[0]?.id ?? Infinity) && one.at < until) &&
    commits.some((one) => one.id > (appends.at(-1)?.id ?? Infinity));
  return keepsUp && !isDeposed && !stops ? process : undefined;
}

function ofCopy({ scenario: { flaws }, trace }: RunSoFar, send: EventId): string | undefined {
  if (payloadAt('RequestVote', trace, send)) return flaws.includes('forget-vote') ? undefined : reasons.oneVotePerTerm;
  if (payloadAt('RequestVoteReply', trace, send)?.granted) return reasons.countsVoterOnce;
  if (payloadAt('AppendEntries', trace, send)?.entries.length)
    return flaws.includes('no-consistency-check') ? undefined : reasons.keepsKnownEntries;
  if (payloadAt('AppendEntriesReply', trace, send)?.success) return reasons.countsFollowerOnce;
  const op = payloadAt('Request', trace, send)?.op;
  return op === 'write' || op === 'append' ? reasons.appliesRequestOnce : undefined;
}

/** The message is missing for `length`. */
function ofMissing(trace: Trace, send: EventId, length: number): Words | undefined {
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  const sentAt = trace.at(send);
  if (payloadAt('AppendEntries', trace, send)?.entries.length === 0) {
    const roles = stepsIn('role', trace, { process: to });
    if ((roles.findLast(({ id }) => id < send)?.detail.role ?? 'follower') !== 'follower') return undefined;
    const role = roles.find(({ id }) => id > send)?.id ?? trace.length;
    for (let id = trace.next('receive', send, role); id < role; id = trace.next('receive', id + 1, role))
      if (
        trace.word(id) === 'AppendEntries' &&
        trace.from(id) === trace.from(send) &&
        trace.to(id) === trace.to(send) &&
        trace.cause(id) >= send
      )
        return reasons.heartbeatIsSpare(to, timeText(trace.at(id)));
    return undefined;
  }
  const request = payloadAt('RequestVote', trace, send);
  const reply = payloadAt('RequestVoteReply', trace, send);
  const term = request?.term ?? (reply?.granted ? reply.term : undefined);
  const candidate = request ? from : to;
  const voter = request ? to : from;
  const win = electionsIn(trace).find(
    ({ process, detail, at }) => process === candidate && detail.term === term && at < sentAt + length,
  );
  if (win === undefined) return undefined;
  const vote = lastReceived(
    'RequestVoteReply',
    trace.prefix(win.id),
    (one) => one.from === voter && one.to === candidate,
  );
  return vote?.payload.granted && vote.payload.term === term ? undefined : reasons.winsWithoutVote(candidate, voter);
}
