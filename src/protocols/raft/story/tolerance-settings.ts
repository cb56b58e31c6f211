/** Why the number of servers, the kind of reads and PreVote have their effect. */
import {
  eventsOfKind,
  type FinishedRun,
  majorityNeed,
  type SettingChange,
  withStatus,
} from '../../../core/sim/define.ts';
import { extensionsIn } from '../algorithm/admin.ts';
import { stepsIn } from '../algorithm/messages.ts';
import * as reasons from './reason-strings.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  if (Object.keys(run.scenario.processOptions).length > 0) return undefined;
  // Other messages are lost after the change, and that may decide the run.
  if (run.scenario.network.loss > 0) return undefined;
  if (change.name === 'processes') return ofServers(run, before);
  if (change.name === 'reads') return ofReads(change, run);
  if (change.name !== 'preVote') return undefined;
  return change.now ? ofPreVote(true, run, before) : ofPreVote(false, before, run);
}

function rolesIn({ trace }: FinishedRun, role: string) {
  return stepsIn('role', trace).filter(({ detail }) => detail.role === role);
}

function ofServers(run: FinishedRun, before: FinishedRun): string | undefined {
  if ([run, before].some(({ scenario }) => extensionsIn(scenario).includes('membership'))) return undefined;
  const { processes, faults, flaws } = run.scenario;
  const needed = majorityNeed(processes).count;
  const running = ({ world, scenario }: FinishedRun) => withStatus(world, 'up', scenario.processes).length;
  const hasMajority = (one: FinishedRun) => running(one) >= majorityNeed(one.scenario.processes).count;
  if (hasMajority(run) !== hasMajority(before)) return reasons.serversRunning(processes.length, needed, running(run));
  const [first] = rolesIn(run, 'leader');
  if (first === undefined || flaws.length > 0) return undefined;
  const isNew = !before.scenario.processes.includes(first.process);
  if (isNew && rolesIn(run, 'candidate')[0]?.process === first.process)
    return reasons.newServerWins(first.process, needed, processes.length);
  const hasContest = (one: FinishedRun) => rolesIn(one, 'candidate').length > rolesIn(one, 'leader').length;
  if (hasContest(run) || hasContest(before)) return undefined;
  if (faults.some(({ kind }) => kind !== 'crash') || !hasMajority(run)) return undefined;
  return faults.length === 0 && run.trace.steps('commit').length > 0
    ? reasons.commitNeeds(processes.length, needed)
    : reasons.electionNeeds(processes.length, needed);
}

function ofReads({ now, before }: SettingChange, { scenario, trace }: FinishedRun): string | undefined {
  if (scenario.flaws.length > 0) return undefined;
  const reads = trace.operations.filter(({ op }) => op === 'read');
  if (reads.length === 0) {
    const confirms = (mode: unknown) => mode === 'read-index' || mode === 'lease';
    if (!confirms(now) && !confirms(before)) return reasons.nobodyReads;
    const addsNoop = !confirms(before) && !scenario.options.noop && trace.steps('append').length > 0;
    return addsNoop ? reasons.noopForReads : undefined;
  }
  if (now === 'log') return reads.some(({ status }) => status === 'ok') ? reasons.readsInLog : undefined;
  const served = trace.steps('serve');
  if (served.length === 0) return undefined;
  if (now === 'read-index') return reasons.readsConfirmed;
  if (now === 'leader-local') return reasons.readsUnchecked;
  if (now === 'any-follower') return reasons.readsAnywhere;
  const atOnce = served.filter((id) => trace.word(trace.cause(id)) === 'Request');
  return now === 'lease' && atOnce.length > 0 ? reasons.readsUnderLease : undefined;
}

function ofPreVote(isOn: boolean, asking: FinishedRun, plain: FinishedRun): string | undefined {
  const lastTerm = ({ trace }: FinishedRun) =>
    stepsIn('vote', trace).reduce((most, { detail }) => Math.max(most, detail.term), 0);
  const [low, high] = [asking, plain].map(lastTerm);
  const { trace } = asking;
  if (!eventsOfKind(trace, 'send').some((id) => trace.word(id) === 'PreVote')) return undefined;
  const asksInVain = rolesIn(asking, 'pre-candidate').length > rolesIn(asking, 'candidate').length;
  if (asksInVain && low && high && low < high)
    return isOn ? reasons.preVoteKeepsTerm(low, high) : reasons.timeoutsRaiseTerm(high, low);
  const electedAt = (run: FinishedRun) => rolesIn(run, 'leader')[0]?.at ?? Number.NaN;
  if (asksInVain || low !== high || !(electedAt(asking) > electedAt(plain))) return undefined;
  return isOn ? reasons.preVoteCostsRound : reasons.savesPreVoteRound;
}
