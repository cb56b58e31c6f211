/** Whatever goes wrong at one general is no worse than its treason. */
import { say } from '#say';
import { count } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  type ProcessId,
  statesIn,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { loyalWith } from './outcome.ts';
import { reportsOf } from './reports.ts';
import { excessRisk, faultyIn, shortageRisk } from './risk.ts';

export const tolerance: Tolerance = {
  despite: ['three-of-three', 'trust-the-commander', 'accept-unsigned'],
  ofFault: (fault, run) => ofDelay(fault, run) || ofFaultyGeneral(fault, run),
};

function ofDelay({ kind }: Fault, { trace, hit }: FaultedRun): Why {
  if (kind !== 'delay' || hit.length === 0) return undefined;
  const arrivals = eventsOfKind(trace, 'receive').filter((id) => hit.includes(trace.cause(id)));
  const isInTime =
    arrivals.length >= hit.length && !stepsIn('late', trace).some(({ id }) => arrivals.includes(trace.cause(id)));
  return isInTime && 'The message still arrives within its round, and generals act only when a round ends.';
}

function ofFaultyGeneral(fault: Fault, run: FaultedRun): Why {
  const { trace, world, hit } = run;
  const [commander] = statesIn(general, world);
  const faulty = faultyIn(run);
  const suspects = 'process' in fault ? [fault.process] : hit.map((id) => trace.lanes[trace.from(id)]);
  const who = faulty.find((id) => suspects.includes(id));
  const isBeforeEnd = stepsIn('decide', trace).some(({ at }) => at >= fault.at);
  if (!commander || !who || !isBeforeEnd || fault.kind === 'duplicate') return undefined;
  if (excessRisk(world, run) ?? shortageRisk(world))
    return commander.signed || fault.kind === 'corrupt' ? undefined : ofSilence(who, fault, run);
  if (run.scenario.flaws.some((id) => id !== 'three-of-three')) return undefined;
  const { signed, traitors, processes } = commander;
  if (signed && !faulty.includes(commander.id))
    return 'Every loyal lieutenant has the commander’s signed order, and nobody can forge another.';
  const bound = say`${processes.length} generals ${signed ? 'with signatures tolerate' : 'can outvote'} ${count(traitors, 'traitor')}`;
  if (fault.kind === 'corrupt') return say`The lieutenants compare what they have heard, and ${bound}.`;
  if (traitorsIn(run.scenario, fault.at).has(who)) return say`${who} is a traitor anyway, and ${bound}.`;
  return say`At worst this makes ${who} look like a traitor, and ${bound}.`;
}

/** Beyond the promise, what a lieutenant does without a message explains the decision. */
function ofSilence(who: ProcessId, { at }: Fault, run: FaultedRun): Why {
  const { scenario, trace, world } = run;
  const isTraitor = traitorsIn(scenario, at).has(who);
  const reports = [...reportsOf(trace, trace.length).values()].filter(({ from }) => from === who);
  if (reports.length > 0 && reports.every(({ outcome }) => outcome === 'heard')) return undefined;
  const rule = say`that does not arrive within its round counts as “retreat”.`;
  const text = isTraitor ? say`${who} is a traitor anyway, and a message ${rule}` : say`A message ${rule}`;
  const disagree = loyalWith('attack', world, run).length > 0 && loyalWith('retreat', world, run).length > 0;
  return isTraitor && !disagree ? text : harmful(text);
}
