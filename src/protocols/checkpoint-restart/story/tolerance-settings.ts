/** Checkpoints cost time, and save steps after a failure. */
import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { coordinatorIn, isInStep } from '../algorithm/coordinator.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (run.scenario.flaws.length > 0 || hasWipe(run.scenario.faults)) return undefined;
  if (change.name === 'recovery')
    return change.now === 'restart' ? ofRecovery(run, before, true) : ofRecovery(before, run, false);
  if (!isInStep(coordinatorIn(run.world))) return undefined;
  if ([run, before].some(({ trace }) => trace.steps('end').length === 0)) return undefined;
  const now = costsOf(run);
  const old = costsOf(before);
  const versus = (value: number, earlier: number) => (value === earlier ? ', as before' : ` instead of ${earlier}`);
  const saves = count(now.saves, 'checkpoint');
  if (change.name === 'checkpointEvery')
    return now.rollbacks + old.rollbacks === 0
      ? `The job never goes back, so checkpoints only cost time: it stops for ${saves}${versus(now.saves, old.saves)}.`
      : `The job stops for ${saves}${versus(now.saves, old.saves)}. Going back to the last one repeats ${count(now.lost, 'step')}${versus(now.lost, old.lost)}.`;
  if (change.name !== 'checkpointTime' || now.rollbacks !== old.rollbacks) return undefined;
  if (now.lost !== old.lost)
    return `Checkpoints now end at other times, so going back repeats ${count(now.lost, 'step')} instead of ${old.lost}.`;
  if (now.saves + now.loads === 0) return 'The job never saves or loads a checkpoint, so this time is never spent.';
  const loads = now.loads > 0 ? ` and ${count(now.loads, 'reload')}` : '';
  return `No node computes during a checkpoint, and the job spends this time on ${count(now.saves, 'save')}${loads}.`;
}

function costsOf({ trace }: FinishedRun) {
  const rollbacks = stepsIn('rollback', trace);
  return {
    saves: trace.steps('checkpoint').length,
    loads: trace.steps('continue').length,
    rollbacks: rollbacks.length,
    lost: rollbacks.reduce((sum, { detail }) => sum + detail.from - detail.to, 0),
  };
}

function ofRecovery(inStep: FinishedRun, independent: FinishedRun, restarts: boolean): string | undefined {
  const { saves, rollbacks } = costsOf(inStep);
  const [excluded] = stepsIn('exclude', independent.trace);
  if (excluded === undefined)
    return rollbacks === 0 && saves > 0
      ? `No node times out, but only nodes in step must prepare for that: they stop for ${count(saves, 'checkpoint')}.`
      : undefined;
  const { node } = excluded.detail;
  if (!stepsIn('rollback', inStep.trace).some(({ detail }) => detail.node === node)) return undefined;
  return restarts
    ? `Every step now needs every node, so the failure of ${node} stops all nodes, not just one task.`
    : `The tasks are now independent, so the failure of ${node} costs only its current task, and no node goes back.`;
}
