import { count } from '../../../core/base/words.ts';
import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { type Answer, stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const isCalm = [run, before].every(({ trace }) => stepsIn('suspect', trace).length === 0);
  if (change.name === 'fingers') return ofFingers(change.now === true, isCalm, run, before);
  if (change.name !== 'successors' || run.scenario.flaws.includes('no-successor-list')) return undefined;
  if (isCalm)
    return 'A node needs its other successors only when it takes the first for dead, and no node does that here.';
  const [stranded] = strandedIn(before);
  if (strandedIn(run).length > 0) return undefined;
  if (stranded === undefined)
    return 'The list only has to outlast the failures, and with either length no node loses all its successors.';
  const length = Number(change.now);
  return length > Number(change.before) && stepsIn('suspect', run.trace, { process: stranded }).length > 0
    ? `${stranded} now knows ${length} successors, so it can skip those that it takes for dead.`
    : undefined;
}

/** The nodes that are left without a successor. */
function strandedIn({ trace }: FinishedRun): readonly string[] {
  return stepsIn('successors', trace).flatMap(({ process, detail }) => (detail.successors.length === 0 ? process : []));
}

function answersIn({ trace }: FinishedRun): readonly (Answer & { readonly hops: number })[] {
  return stepsIn('found', trace).flatMap(({ detail }) => (detail.purpose === 'client' ? detail : []));
}

function ofFingers(isOn: boolean, isCalm: boolean, run: FinishedRun, before: FinishedRun): string | undefined {
  const former = answersIn(before);
  const answers = answersIn(run);
  const counterpart = ({ key, origin }: Answer) => former.find((one) => one.key === key && one.origin === origin);
  for (const answer of answers) {
    const hops = counterpart(answer)?.hops ?? answer.hops;
    const route = `key ${answer.key} takes ${count(answer.hops, 'hop')} instead of ${hops}`;
    if (isOn && answer.hops < hops) return `A finger lets a lookup skip the nodes in between, so ${route}.`;
    if (!isOn && answer.hops > hops) return `A lookup can now only walk from successor to successor, so ${route}.`;
  }
  const repairsIn = ({ trace }: FinishedRun) =>
    stepsIn('successors', trace)
      .map(({ at }) => at)
      .join();
  if (run.trace.operations.length === 0 && repairsIn(run) === repairsIn(before))
    return 'Fingers only make lookups shorter, and no client looks up a key in this run.';
  const isSame = answers.every((answer) => counterpart(answer)?.path.join() === answer.path.join());
  return isCalm && isSame && answers.length > 0 && answers.length === former.length
    ? 'Each key is so close to the node that is asked that no finger offers a shortcut.'
    : undefined;
}
