/** Why the number of replicas has its effect. */
import { type FinishedRun, NO_CHANGES, type SettingChange } from '../../../core/sim/define.ts';
import { quorumOf, toleratedLiars } from '../algorithm/quorums.ts';

export function ofSetting({ name }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  const { processes, flaws } = run.scenario;
  const { length } = processes;
  const f = toleratedLiars(length);
  if (name !== 'processes' || flaws.length > 0 || f === 0) return undefined;
  const quorum = quorumOf({ processes, rules: NO_CHANGES });
  return f === toleratedLiars(before.scenario.processes.length)
    ? `With ${length} replicas a quorum is ${quorum}, and PBFT still tolerates f = ${f} faulty: one more would take ${3 * f + 4} replicas.`
    : `It takes 3f + 1 replicas to tolerate f faulty ones, so ${length} tolerate ${f}, and a quorum is ${quorum}.`;
}
