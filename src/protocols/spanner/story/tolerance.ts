/** Each account’s group needs its own majority, and the commit wait covers a clock error up to ε. */
import { say } from '#say';
import { own } from '../../../core/base/own.ts';
import { roundedLength } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  ifHarmless,
  majorityNeed,
  type ProcessId,
  type RunSoFar,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { accountOf, GROUPS } from '../algorithm/accounts.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { epsilonOf } from '../algorithm/options.ts';
import { readingsIn } from './risk.ts';

/** Why a message that is late or lost holds a transfer up, by its type. */
const WAITS: Readonly<Record<string, string>> = {
  Lock: 'A transfer must lock and read both accounts before it can commit.',
  Locked: 'A transfer must lock and read both accounts before it can commit.',
  Commit: 'A transfer commits only when both groups have their new balance.',
  Vote: 'The coordinator may commit only when it hears that the other group is prepared.',
  Read: 'An audit needs the balances of both accounts, so it waits for the slower one.',
  Balance: 'An audit needs the balances of both accounts, so it waits for the slower one.',
};

export const tolerance: Tolerance = {
  despite: ['read-newest', 'no-commit-wait', 'unreplicated-decision'],
  needs: () => Object.entries(GROUPS).map(([account, group]) => majorityNeed(group, `servers of ${account}’s group`)),
  ofClock: ({ process, at }, run) => ofClock(process, at, run),
  ofFault(fault, run) {
    if (fault.kind === 'trigger' && fault.timer === 'heartbeat')
      return 'An early heartbeat only repeats what the followers would soon hear from their leader anyway.';
    return fault.kind === 'wipe' ? ofWipe(fault.process, fault.at, run) : ofMessage(fault, run);
  },
};

function isFollower(process: ProcessId, { scenario, trace }: RunSoFar): boolean {
  return (
    scenario.processes.includes(process) &&
    GROUPS[accountOf(process)][0] !== process &&
    stepsIn('take-over', trace, { process }).length === 0
  );
}

function ofClock(process: ProcessId, at: number, run: RunSoFar): Why {
  if (isFollower(process, run)) return say`${process} is only a follower, and followers give no timestamps.`;
  if (run.scenario.flaws.includes('no-commit-wait')) return undefined;
  const all = readingsIn(run).filter((one) => one.process === process);
  const readings = all.filter((one) => one.at >= at);
  if (readings.length === 0 && all.some(({ isAudit }) => isAudit))
    return say`An audit gets its timestamp when it begins, and ${process} begins none after this fault.`;
  if (readings.length === 0) {
    const stamps = (name: 'prepare' | 'decide') => stepsIn(name, run.trace, { process }).some((step) => step.at >= at);
    if (stamps('decide') || !run.scenario.processes.includes(process)) return undefined;
    return stamps('prepare')
      ? say`The clock of ${process} only sets a lower bound for the commit timestamp, and the coordinator waits until that is past.`
      : say`${process} gives no transfer a timestamp after this fault.`;
  }
  const epsilon = epsilonOf(run.scenario);
  if (readings.every(({ error }) => Math.abs(error) <= epsilon))
    return say`At each later timestamp, the clock of ${process} is off by at most ε = ${roundedLength(epsilon)}, and timestamps allow for that.`;
  return undefined;
}

function ofWipe(process: ProcessId, at: number, run: FaultedRun): Why {
  if (!isFollower(process, run)) return undefined;
  if (GROUPS[accountOf(process)].some((id) => id !== process && wipedAt(run, id) >= 0)) return undefined;
  const { trace } = run;
  const isRefilled = eventsOfKind(trace, 'receive').some(
    (id) => trace.at(id) > at && trace.word(id) === 'AppendEntries' && trace.lanes[trace.to(id)] === process,
  );
  return isRefilled && ifHarmless(say`${process} is only a follower, and its group’s leader still has the whole log.`);
}

function ofMessage({ kind }: Fault, { trace, hit: [send, second] }: FaultedRun): Why {
  if ((kind !== 'drop' && kind !== 'delay') || send === undefined || second !== undefined) return undefined;
  const type = trace.word(send);
  if (!type.startsWith('AppendEntries')) {
    const isDone = trace.operations.every(({ status }) => status === 'ok');
    return isDone && kind === 'delay' ? own(WAITS, type) : harmful(own(WAITS, type));
  }
  const isReply = type === 'AppendEntriesReply';
  const leader = isReply ? trace.to(send) : trace.from(send);
  const follower = isReply ? trace.from(send) : trace.to(send);
  const other = eventsOfKind(trace, 'receive').find(
    (id) =>
      id > send && trace.word(id) === 'AppendEntriesReply' && trace.to(id) === leader && trace.from(id) !== follower,
  );
  if (other === undefined) return undefined;
  return ifHarmless(
    say`${trace.lanes[leader]} needs only one of its two followers for a majority, and ${trace.lanes[trace.from(other)]} answers.`,
  );
}
