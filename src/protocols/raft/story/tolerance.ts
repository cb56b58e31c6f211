/** A majority is enough, no message counts twice, and only leases depend on the rate of a clock. */
import type { Words } from '#say';
import type { Incident, ProcessId, Scenario, Tolerance, Trace } from '../../toolkit.ts';
import {
  durationsOnly,
  eventsOfKind,
  isServer,
  majorityNeed,
  reasonTable,
  successions,
  timersOnly,
  timeText,
} from '../../toolkit.ts';
import { extensionsIn } from '../algorithm/admin.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import * as reasons from './reason-strings.ts';
import { slowsDown } from './slow-server.ts';

type Run = Incident<typeof messages, typeof steps>;

const electionsIn = (trace: Trace) => stepsIn('role', trace).filter(({ detail }) => detail.role === 'leader');
const changesVoters = (scenario: Scenario): boolean => extensionsIn(scenario).includes('membership');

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
  needs: ({ scenario }) => (changesVoters(scenario) ? [] : [majorityNeed(scenario.processes)]),
  recoveries: ({ trace }) => successions(electionsIn(trace)),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ on: 'drift' })
      .and(({ scenario }) =>
        [scenario.options, ...Object.values(scenario.processOptions)].every(({ reads }) => reads !== 'lease'),
      )
      .tolerated(timersOnly),
    when({ on: 'cut' }).harmful(tellCutFromLeader),
    when({ on: ['isolate', 'cut', 'partition'], hits: 'some' }).tolerated(tellDeposed),
    when({ on: 'silence', process: isServer }).tolerated(tellUnanswered),
    when({ timer: 'heartbeat' }).ifHarmless(reasons.earlyHeartbeat),
    when({ on: ['slow', 'degrade'] }).ifHarmless(tellSlowServer),
    // The lab counts the servers that remain, unless the voters change or a link is cut one way.
    when({ on: ['silence', 'cut'], hits: 'some' })
      .and(({ fault, scenario }) => changesVoters(scenario) || (fault.kind === 'cut' && !fault.bothWays))
      .ifHarmless((run) => {
        const isAmongServers = (run.process ? [run.process] : [run.from, run.to]).every((id) =>
          isServer(id, run.scenario),
        );
        const leader = isAmongServers && steadyLeader(run);
        return leader && reasons.majorityGoesOn(leader);
      }),
    { provided: ({ hit }) => hit().length === 1 },
    when({ on: ['drop', 'delay'], types: ['AppendEntries'] }).ifHarmless(tellSpareHeartbeat),
    when({ on: ['drop', 'delay'], types: ['RequestVote', 'RequestVoteReply'] }).ifHarmless(tellSpareVote),
    when({ on: 'duplicate', types: ['RequestVote'], unless: ['forget-vote'] }).ifHarmless(reasons.oneVotePerTerm),
    when({ on: 'duplicate' }).ifHarmless(
      ({ payload }) => payload('RequestVoteReply')?.granted && reasons.countsVoterOnce,
    ),
    when({ on: 'duplicate', unless: ['no-consistency-check'] }).ifHarmless(
      ({ payload }) => payload('AppendEntries')?.entries[0] && reasons.keepsKnownEntries,
    ),
    when({ on: 'duplicate' }).ifHarmless(
      ({ payload }) => payload('AppendEntriesReply')?.success && reasons.countsFollowerOnce,
    ),
    when({ on: 'duplicate' }).ifHarmless(
      ({ payload }) => ['write', 'append'].includes(payload('Request')?.op ?? '') && reasons.appliesRequestOnce,
    ),
  ]),
};

/** The cut keeps a client's write from the leader, which stays in office. */
function tellCutFromLeader({ hit, received, trace, at, until }: Run): Words | false {
  const { from: client = '', to: leader = '' } = hit('Request').find(({ payload }) => payload.op === 'write') ?? {};
  const replies = received('Reply').filter((one) => one.to === client && at < one.at && one.at < until);
  const isSentBack = replies.some(({ payload }) => !payload.done && payload.leader === leader);
  const role = stepsIn('role', trace, { process: leader }).findLast((one) => one.at < until)?.detail.role;
  return isSentBack && role === 'leader' && reasons.onlyLeaderWrites(leader, client);
}

/** A server that misses the leader's heartbeats raises its term, and that term ends the leader's office. */
function tellDeposed({ hit, trace, at, until }: Run): Words | undefined {
  const roles = stepsIn('role', trace);
  const { process: leader = '', id: elected = 0 } = electionsIn(trace).findLast((one) => one.at < at) ?? {};
  const end = roles.find(({ id, process }) => id > elected && process === leader);
  const news = end === undefined ? -1 : trace.cause(end.id);
  if (end === undefined || news < 0 || trace.kind(news) !== 'receive') return undefined;
  const bid = roles.find(
    ({ id, detail }) => id < end.id && detail.role === 'candidate' && detail.term === end.detail.term,
  );
  if (bid === undefined || bid.at < at) return undefined;
  const isMissed = hit('AppendEntries').some(
    ({ id, from, to }) => id < bid.id && from === leader && to === bid.process,
  );
  const isWon = electionsIn(trace).some(({ id }) => elected < id && id < end.id);
  if (!isMissed || isWon || !electionsIn(trace).some(({ id }) => id > end.id)) return undefined;
  return (end.at < until ? reasons.deposesUnheard : reasons.returnsAndDeposes)(bid.process, end.detail.term, leader);
}

/** The silent server never leads, and a client that has asked it goes on to another. */
function tellUnanswered({ fault, process, at, until, trace, sent, hit, meanwhile }: Run): Words | false {
  if (electionsIn(trace).some((one) => one.process === process && one.at < until)) return false;
  const unread = fault.kind === 'pause' ? sent('Request').filter((one) => at <= one.at && one.at < until) : [];
  const asked = [...unread, ...hit('Request')].find(({ to }) => to === process);
  const next = asked && sent('Request').find(({ id, from }) => id > asked.id && from === asked.from);
  if (next === undefined || next.to === process || trace.kind(trace.cause(next.id)) !== 'timer') return false;
  // Without a working leader, no other server would have answered either.
  return meanwhile('commit').some(({ id }) => id > next.id) && reasons.asksAnother(next.from, process);
}

function tellSlowServer(run: Run): Words | false {
  const { fault, scenario } = run;
  const [leader, slow] = [steadyLeader(run), scenario.processes.find((id) => slowsDown(fault, id))];
  // With two servers, or beside another fault, every majority may need the slow one.
  if (!leader || !slow || scenario.processes.length < 3 || scenario.faults.length > 1) return false;
  return !slowsDown(fault, leader) && reasons.skipsSlowServer(slow);
}

/** The server that keeps its office while the fault lasts, and commits in that time. */
function steadyLeader({ at, until, trace, meanwhile, later }: Run): ProcessId | undefined {
  const elected = electionsIn(trace).findLast((one) => one.at < until);
  if (elected === undefined || (elected.at > at && electionsIn(trace)[0]?.id !== elected.id)) return undefined;
  const { process, id } = elected;
  const ends = [...trace.steps('role'), ...eventsOfKind(trace, 'crash')].filter(
    (one) => one > id && trace.at(one) < until,
  );
  const appends = meanwhile('append', process).filter((one) => one.id > id);
  const keepsUp =
    meanwhile('commit', process).some((one) => one.id > (appends[0]?.id ?? Infinity)) &&
    later('commit', process).some((one) => one.id > (appends.at(-1)?.id ?? Infinity));
  return keepsUp && ends.every((one) => trace.lane(one) !== trace.lane(id)) ? process : undefined;
}

function tellSpareHeartbeat({ payload, trace, received, send, from, to }: Run): Words | false {
  const roles = stepsIn('role', trace, { process: to });
  const follows = (roles.findLast(({ id }) => id < send)?.detail.role ?? 'follower') === 'follower';
  const next = received('AppendEntries').find((one) => one.from === from && one.to === to && one.send >= send);
  if (!follows || payload('AppendEntries')?.entries.length !== 0 || next === undefined) return false;
  return !roles.some(({ id }) => send < id && id < next.id) && reasons.heartbeatIsSpare(to, timeText(next.at));
}

function tellSpareVote({ payload, trace, received, from, to }: Run): Words | false {
  const [request, reply] = [payload('RequestVote'), payload('RequestVoteReply')];
  const term = request?.term ?? (reply?.granted ? reply.term : undefined);
  const [candidate, voter] = request ? [from, to] : [to, from];
  const win = electionsIn(trace).find(({ process, detail }) => process === candidate && detail.term === term);
  const votes = received('RequestVoteReply').filter((one) => one.from === voter && one.to === candidate);
  const vote = votes.find(({ payload }) => payload.granted && payload.term === term);
  return win !== undefined && win.id < (vote?.id ?? Infinity) && reasons.winsWithoutVote(candidate, voter);
}
