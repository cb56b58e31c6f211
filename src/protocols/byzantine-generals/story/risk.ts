/** Whether a run has more faulty generals, or fewer generals, than the algorithm needs for its promise. */
import { count, listOf } from '../../../core/base/words.ts';
import { type ProcessId, type Risk, type RunSoFar, statesIn, type World } from '../../../core/sim/define.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { disagreement } from '../claims/claims.ts';
import { reportsOf } from './reports.ts';

/** The traitors, the generals that never decide, and those whose word reaches a deciding general late or never. */
export function faultyIn({ scenario, trace }: RunSoFar): readonly ProcessId[] {
  const decisions = stepsIn('decide', trace);
  const deciders = decisions.map(({ process }) => process);
  const traitors = traitorsIn(scenario, (decisions.at(-1)?.at ?? 0) - 1);
  const unheard = [...reportsOf(trace, trace.length).values()].flatMap(({ from, to, outcome }) =>
    outcome !== 'heard' && deciders.includes(to) ? [from] : [],
  );
  return scenario.processes.filter((id) => traitors.has(id) || !deciders.includes(id) || unheard.includes(id));
}

export function excessRisk(world: World, run: RunSoFar): Risk | undefined {
  const [commander] = statesIn(general, world);
  const faulty = faultyIn(run);
  if (commander === undefined || faulty.length <= commander.traitors) return undefined;
  // Nobody can forge the order of a loyal commander, however many try.
  if (commander.signed && !faulty.includes(commander.id)) return undefined;
  const who = faulty.length > 3 ? `${faulty.length} generals` : listOf(faulty);
  const deeds = faulty.length === 1 ? 'lies, fails or is late' : 'lie, fail or are late';
  const text = `${who} ${deeds}, but agreement is promised only for m = ${count(commander.traitors, 'faulty general')}.`;
  return { text, damage: disagreement.id };
}

export function shortageRisk(world: World): Risk | undefined {
  const [commander] = statesIn(general, world);
  if (commander === undefined) return undefined;
  const { signed, processes, traitors } = commander;
  if (signed || processes.length > 3 * traitors) return undefined;
  const text = `Without signatures it takes ${3 * traitors + 1} generals to outvote ${count(traitors, 'traitor')}, and there are only ${processes.length}.`;
  return { text, damage: disagreement.id };
}
