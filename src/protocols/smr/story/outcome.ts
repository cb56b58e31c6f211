/** How a run ends: whether the replicas have the whole log, and the same state. */
import { type EndedRun, type OutcomeTelling, statesIn, type World } from '../../../core/sim/define.ts';
import { replica } from '../algorithm/replica.ts';
import { digestOf } from '../algorithm/state-machine.ts';
import * as strings from '../strings.ts';
import { behindIn, running } from './work.ts';

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling {
  const longest = Math.max(...statesIn(replica, world).map(({ log }) => log.length));
  if (trace.steps('append').length > longest) return { result: 'allowed', text: strings.entriesLost };
  const behind = behindIn(world);
  if (behind.length > 0) return { result: 'open', text: strings.lackEntries(behind, behind.length) };
  const replicas = running(world);
  if (new Set(replicas.map(({ state }) => digestOf(state))).size > 1 && verdicts.every(({ holds }) => holds !== false))
    return { result: 'allowed', text: strings.endsDifferently };
  const names = replicas.map(({ id }) => id);
  const areAllUp = names.length === scenario.processes.length;
  return { result: 'fine', text: areAllUp ? strings.allInSameState() : strings.haveWholeLog(names, names.length) };
}
