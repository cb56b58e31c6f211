import { type Fault, inReach, type RunSoFar, type Trace, type World } from '../../core/sim/define.ts';
import { findSend } from '../../core/sim/trace/find-send.ts';
import { ACCOUNTS, accountOf, GROUPS } from './accounts.ts';
import { isAbout, leaderOf } from './history.ts';
import { stepsIn } from './messages.ts';

export function whyHarmless(fault: Fault, effect: string, world: World, run: RunSoFar): string | undefined {
  if (fault.kind === 'trigger' && fault.timer === 'heartbeat' && effect !== 'none')
    return 'An early heartbeat tells the followers sooner what is in the leader’s log.';
  if ('message' in fault) return whyMessageIsHarmless(fault, run.trace);
  return (
    whyFollowerIsHarmless(fault, world, run) ??
    whySlowClockIsHarmless(fault, run) ??
    (effect === 'none' ? undefined : whyOutageIsHarmless(fault, world, run))
  );
}

function whySlowClockIsHarmless(fault: Fault, { trace }: RunSoFar): string | undefined {
  if (fault.kind !== 'skew' || fault.by >= 0) return undefined;
  const decisions = stepsIn('decide', trace).filter(({ at, detail }) => at >= fault.at && detail.timestamp !== null);
  const proposals = stepsIn('prepare', trace, { process: fault.process }).filter(({ at }) => at >= fault.at);
  const isOverruled = decisions.every(
    ({ detail }) => (proposals.find(isAbout(detail.transfer))?.detail.timestamp ?? Infinity) < (detail.timestamp ?? 0),
  );
  return decisions.length > 0 && isOverruled
    ? `${fault.process} only proposes a timestamp, and the coordinator picks a higher one.`
    : undefined;
}

function whyMessageIsHarmless(
  { kind, message }: Extract<Fault, { message: string }>,
  trace: Trace,
): string | undefined {
  const send = findSend(trace, message);
  if (send === undefined) return undefined;
  const type = trace.word(send);
  if (kind === 'duplicate') {
    if (type.startsWith('AppendEntries')) return 'Log entries are numbered, so none is stored or counted twice.';
    if (type.startsWith('RequestVote')) return 'Each server’s vote counts only once.';
    return type === 'Read' || type === 'Balance'
      ? 'A read changes no balance.'
      : 'Each attempt at a transfer has a number, so no money moves twice.';
  }
  if (kind === 'delay' && type === 'Balance') return 'The balance was read before the delay.';
  if (type.startsWith('RequestVote')) return 'A candidate needs the vote of only one other server.';
  return type.startsWith('AppendEntries')
    ? 'A leader repeats its copies, and needs only one of its two followers.'
    : undefined;
}

function whyFollowerIsHarmless(fault: Fault, world: World, { scenario, trace }: RunSoFar): string | undefined {
  if (!('process' in fault) || fault.kind === 'trigger' || !scenario.processes.includes(fault.process))
    return undefined;
  const { process } = fault;
  if (stepsIn('take-over', trace, { process, latest: 1 }).length > 0) return undefined;
  if (fault.kind === 'skew' || fault.kind === 'drift') return 'A follower’s clock gives no timestamps.';
  const others = GROUPS[accountOf(process)].filter((id) => id !== process);
  const hasMajority = others.every((id) => inReach(world, id, others).length === others.length);
  return hasMajority ? `${process} does not lead, and the other two servers of its group are a majority.` : undefined;
}

function whyOutageIsHarmless(fault: Fault, world: World, { scenario, trace }: RunSoFar): string | undefined {
  if (!['crash', 'pause', 'isolate', 'cut', 'partition'].includes(fault.kind)) return undefined;
  const isOver = (['audit', 'transferred', 'finish'] as const).every((name) =>
    stepsIn(name, trace, { latest: 1 }).every(({ at }) => at < fault.at),
  );
  if (isOver && trace.operations.every(({ status }) => status === 'ok'))
    return 'No transfer or audit is under way by then.';
  if ('process' in fault && scenario.clients.includes(fault.process)) return undefined;
  const past = trace.prefix(trace.countAt(world.at));
  const hasMajorities = ACCOUNTS.every((account) => {
    const leader = leaderOf(past, account);
    const reached = inReach(world, leader, GROUPS[account]);
    return reached.includes(leader) && reached.length > 1;
  });
  if (hasMajorities) return 'At that time, each leader still reaches a majority of its group.';
  const hasElection = stepsIn('vote', trace, { latest: 1 }).some(({ at }) => at >= fault.at);
  const hasEnded = 'until' in fault && (fault.until ?? Infinity) < scenario.duration;
  return hasEnded && !hasElection ? 'It ends before any server starts an election.' : undefined;
}
