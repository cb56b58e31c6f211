/** Whether the loyal generals decide, and do the same. */

import { say } from '#say';
import type { OutcomeTelling, ProcessId, RunSoFar, World } from '../../toolkit.ts';
import { count, eventsOfKind, joined, listOf } from '../../toolkit.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { stepsIn, type Value } from '../algorithm/messages.ts';
import { attackWins, isInTime, relaysAgain } from '../algorithm/state.ts';
import { disagreement } from '../claims/claims.ts';
import { hasOnlyLies } from './reports.ts';
import { excessRisk, shortageRisk } from './risk.ts';

/** The loyal generals that have decided on a value, or on none. A decision outlasts a crash. */
export function loyalWith(
  value: Value | undefined,
  { at }: World,
  { scenario, trace }: RunSoFar,
): readonly ProcessId[] {
  const decisions = new Map(stepsIn('decide', trace).map(({ process, detail }) => [process, detail.value]));
  return scenario.processes.filter((id) => !traitorsIn(scenario, at).has(id) && decisions.get(id) === value);
}

export function tellDeed(generals: readonly ProcessId[], value: Value): string {
  return `${listOf(generals)} ${value}${generals.length === 1 ? 's' : ''}`;
}

/** A traitor puts the others to the test only by a message or by its silence. */
function haveAllActed({ at }: World, { scenario, trace }: RunSoFar): boolean {
  const sends = eventsOfKind(trace, 'send');
  return scenario.faults.every((fault) => {
    if (fault.kind !== 'corrupt' || fault.at > at) return true;
    const later = sends.filter((id) => trace.at(id) >= fault.at).map((id) => trace.lanes[trace.lane(id)]);
    // Silence counts while lieutenants report.
    return later.some((sender) =>
      fault.behaviour === 'silent' ? sender !== scenario.processes[0] : sender === fault.process,
    );
  });
}

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  const traitors = traitorsIn(scenario, world.at).size;
  const all = scenario.processes.length;
  const attack = loyalWith('attack', world, run);
  const retreat = loyalWith('retreat', world, run);
  if (attack.length > 0 && retreat.length > 0) {
    const isTooFew = !scenario.options.signed && all <= 3 * traitors;
    const reason =
      isTooFew &&
      hasOnlyLies(trace) &&
      say`It takes ${3 * traitors + 1} generals to outvote ${count(traitors, 'traitor')}.`;
    const risk = reason ? { text: reason, damage: disagreement.id } : (excessRisk(world, run) ?? shortageRisk(world));
    const plain = say`<fault>The loyal generals disagree</fault>: ${tellDeed(attack, 'attack')}, but ${tellDeed(retreat, 'retreat')}.`;
    return {
      result: 'allowed',
      text: joined([plain, risk?.text]),
      risk,
      plain,
      assumes: [isInTime, relaysAgain, attackWins],
    };
  }
  const decided = [...attack, ...retreat];
  if (traitors === all) return { result: 'open', text: 'Every general is a traitor, so nobody has to agree.' };
  if (decided.length === 0) return { result: 'open', text: 'No loyal general has decided.' };
  const value = attack.length > 0 ? 'attack' : 'retreat';
  const out = loyalWith(undefined, world, run);
  if (decided.length === 1 && out.length === 0)
    return {
      result: 'fine',
      text: say`${decided[0]}, the only loyal general, ${value}s. It has nobody to agree with.`,
    };
  const settled = out.length > 0 ? tellDeed(decided, value) : say`All loyal generals ${value}`;
  const despite =
    traitors > 0 && haveAllActed(world, run) ? say`, despite ${count(traitors, 'traitor')} among ${all} generals` : '';
  const text = joined([
    say`<settled>${settled}</settled>${out.length > 0 ? '' : despite}.`,
    out.length > 0 && say`${listOf(out)} crashed before deciding.`,
  ]);
  const risk = decided.length > 1 ? (excessRisk(world, run) ?? shortageRisk(world)) : undefined;
  return { result: 'fine', text, safe: say`${settled}.`, risk };
}
