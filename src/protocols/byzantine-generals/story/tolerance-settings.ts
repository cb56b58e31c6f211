/** Why the number of generals, the number of rounds and signatures have their effect. */
import { type FinishedRun, type SettingChange, statesIn } from '../../../core/sim/define.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { excessRisk, faultyIn, shortageRisk } from './risk.ts';

export function ofSetting({ name }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  const { scenario, trace, world } = run;
  const [commander] = statesIn(general, world);
  if (commander === undefined || scenario.flaws.some((id) => id !== 'three-of-three')) return undefined;
  const { signed, traitors, processes } = commander;
  const hasLiar = traitorsIn(scenario, world.at).size > 0;
  const isPromised = !excessRisk(world, run) && !shortageRisk(world);
  if (name === 'traitors') {
    if (traitors === 0)
      return 'With m = 0 the lieutenants compare nothing: each obeys what it hears from the commander.';
    const rounds = stepsIn('relay', trace).reduce((most, { detail }) => Math.max(most, detail.path.length), 0);
    return rounds === traitors + 1 && !signed && !shortageRisk(world)
      ? `With m = ${traitors} the orders travel for ${rounds} rounds, and outvoting that many traitors takes ${3 * traitors + 1} generals.`
      : undefined;
  }
  if (name === 'signed' && faultyIn(run).length === 0 && !hasLiar)
    return 'Signatures only keep a traitor from changing an order, and nobody lies in this run.';
  if (name === 'signed' && signed)
    return hasLiar && isPromised
      ? 'A traitor cannot change a signed order unnoticed, and a commander that signs two different orders gives itself away.'
      : undefined;
  if ((name !== 'signed' && name !== 'processes') || !isPromised || traitors === 0) return undefined;
  return signed
    ? `Nobody can forge a loyal general’s signature, so the ${processes.length} generals need no majority against a traitor.`
    : `Without signatures, m = ${traitors} takes at least ${3 * traitors + 1} generals, so that the loyal ones outvote the rest. There are ${processes.length}.`;
}
