import type { FinishedRun, SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { contentOf } from '../algorithm/words.ts';
import { survivingStates } from './work.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'replication') return undefined;
  const isByState = change.now === 'state';
  const { trace } = isByState ? before : run;
  if (run.scenario.flaws.length > 0)
    return isByState
      ? undefined
      : 'Replicas now apply each operation once and merge no states, so the flawed merge never runs.';
  const [held] = stepsIn('hold', trace);
  if (held !== undefined)
    return isByState
      ? `A state includes all earlier updates, so ${held.process} no longer has to hold an update back.`
      : `Unlike a state, an operation does not include earlier updates, so ${held.process} must wait for a missing one.`;
  const endings = new Set(
    [run, before].flatMap(({ world }) => survivingStates(world).map(({ data }) => contentOf(data))),
  );
  return endings.size === 1 && stepsIn('apply', trace).length > 0
    ? 'Merging a state and applying its operations one by one give the same result.'
    : undefined;
}
