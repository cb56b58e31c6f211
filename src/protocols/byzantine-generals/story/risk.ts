/** Whether a run has more faulty generals, or fewer generals, than the algorithm needs for its promise. */
import { say, type Words } from '#say';
import { count, listOf, type ProcessId, type Risk, type RunSoFar, statesIn, type World } from '../../toolkit.ts';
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
  const text = say`${tellFaulty(faulty, world, run)}, but agreement is promised only with up to m = ${count(commander.traitors, 'faulty general')}.`;
  return { text, damage: disagreement.id };
}

function tellFaulty(faulty: readonly ProcessId[], { at }: World, { scenario, trace }: RunSoFar): Words {
  if (faulty.length > 3) return say`${faulty.length} generals lie, fail or are late`;
  const traitors = faulty.filter((id) => traitorsIn(scenario, at).has(id));
  const others = faulty.filter((id) => !traitors.includes(id));
  const failed = others.filter((process) => stepsIn('decide', trace, { process }).length === 0);
  const late = others.filter((id) => !failed.includes(id));
  const part = (ids: readonly ProcessId[], one: Words, many: Words) =>
    ids.length === 0 ? [] : [say`${listOf(ids)} ${ids.length === 1 ? one : many}`];
  return listOf([
    ...part(traitors, say`is a traitor`, 'are traitors'),
    ...part(failed, 'fails', 'fail'),
    ...part(late, say`is not heard in time`, say`are not heard in time`),
  ]);
}

export function shortageRisk(world: World): Risk | undefined {
  const [commander] = statesIn(general, world);
  if (commander === undefined) return undefined;
  const { signed, processes, traitors } = commander;
  if (signed || processes.length > 3 * traitors) return undefined;
  const text = say`Without signatures it takes ${3 * traitors + 1} generals to outvote ${count(traitors, 'traitor')}, and there are only ${processes.length}.`;
  return { text, damage: disagreement.id };
}
