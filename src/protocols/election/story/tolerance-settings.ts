/** Why the algorithm and the number of nodes have their effect. */

import { byRank } from '../../../core/base/rank.ts';
import { eventsOfKind, type FinishedRun, type SettingChange, withStatus } from '../../../core/sim/define.ts';
import { leadersAmong, runningNodes } from './work.ts';

export function ofSetting({ name }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  const { scenario, trace, world } = run;
  const { processes, options, flaws } = scenario;
  const isRing = options.algorithm === 'ring';
  const hasElection = eventsOfKind(trace, 'send').some((id) => trace.word(id) === (isRing ? 'Candidate' : 'Election'));
  const [leader, rival] = leadersAmong(runningNodes(world));
  const isHighest = leader !== undefined && byRank(withStatus(world, 'up', processes)).at(-1) === leader;
  if (!hasElection || !isHighest || rival !== undefined || flaws.length > 0) return undefined;
  if (name === 'algorithm')
    return isRing
      ? 'In a ring, each message goes only to the next node. The winner’s number goes round once, and then the result does.'
      : 'In Bully, a node asks all higher nodes at once, and the highest running one announces itself directly to the others.';
  if (name !== 'processes') return undefined;
  if (!leadersAmong(runningNodes(before.world)).includes(leader))
    return isRing
      ? `The highest running node wins, now ${leader}, and its number must go round a ring of ${processes.length} nodes.`
      : `The highest running node wins, now ${leader}. Each node that starts an election asks every higher one of the ${processes.length}.`;
  return undefined;
}
