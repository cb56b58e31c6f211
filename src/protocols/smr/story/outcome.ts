/** How a run ends: whether the replicas have the whole log, and the same state. */
import { type EndedRun, livingStates, type OutcomeTelling, statesIn, type World } from '../../toolkit.ts';
import { replica } from '../algorithm/replica.ts';
import { digestOf } from '../algorithm/state-machine.ts';
import * as strings from '../strings.ts';
import { behindIn } from './work.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { scenario, trace, verdicts } = run;
  const [sequencer = ''] = scenario.processes;
  const [first] = trace.steps('append');
  const losesLog = scenario.faults.some(
    (fault) =>
      fault.kind === 'wipe' &&
      fault.process === sequencer &&
      first !== undefined &&
      trace.at(first) < fault.at &&
      fault.at <= world.at,
  );
  const told = tellReplicas(world, run);
  const isSound = verdicts.every(({ holds }) => holds !== false);
  return losesLog && isSound && told.text !== strings.entriesLost
    ? { ...told, risk: { text: strings.sequencerNeedsDisk(sequencer) } }
    : told;
}

function tellReplicas(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling {
  const longest = Math.max(...statesIn(replica, world).map(({ log }) => log.length));
  if (trace.steps('append').length > longest) return { result: 'allowed', text: strings.entriesLost };
  const behind = behindIn(world);
  if (behind.length > 0) return { result: 'open', text: strings.lackEntries(behind, behind.length) };
  const replicas = livingStates(replica, world);
  if (new Set(replicas.map(({ state }) => digestOf(state))).size > 1 && verdicts.every(({ holds }) => holds !== false))
    return { result: 'allowed', text: strings.endsDifferently };
  const names = replicas.map(({ id }) => id);
  const areAllUp = names.length === scenario.processes.length;
  return {
    result: 'fine',
    text: areAllUp ? strings.endsInSameState(longest) : strings.haveWholeLog(names, names.length),
  };
}
