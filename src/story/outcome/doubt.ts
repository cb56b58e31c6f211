/** Green means promised: finds why a run without damage is not green (docs/effects.md). */

import { asSaid, type Words } from '#say';
import * as strings from '#strings/answer.ts';
import { noProof } from '#strings/decisions.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import { requestText } from '../../core/model/trace/operation-text.ts';
import { rulesOf } from '../../core/rules/listing.ts';
import { ruleLacks } from '../../core/scenario/sections-off.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Flaw } from '../../core/sim/protocol/syntax.ts';
import type { OutcomeTelling, Risk } from '../../core/sim/protocol/telling.ts';
import { flawsInForce } from '../departures.ts';
import { nameOfFault } from '../faults/fault-name.ts';
import { endsHeld, hasGoal } from '../goal.ts';
import { isAction, originOf } from '../origin.ts';
import { unsentRequests } from './unsent.ts';

export interface Doubt {
  /** `undone`: a request or an action of the user's never happens. */
  readonly kind: 'lucky' | 'undone';
  readonly text: Words;
  readonly risk?: Risk;
}

/** A run with a goal is judged by that. One that is played by hand is not over. */
export function doubtAbout(run: Simulation, told: OutcomeTelling | undefined): Doubt | undefined {
  if (hasGoal(run) || endsHeld(run)) return undefined;
  const undone = tellUndone(run);
  if (undone !== undefined) return { kind: 'undone', text: undone };
  const risk = riskOf(run, told);
  return risk && { kind: 'lucky', risk, text: joined([risk.text !== noProof && asSaid(strings.wasLucky), risk.text]) };
}

/** For a run without damage: why nothing promises that. */
export function riskOf(run: Simulation, told: OutcomeTelling | undefined): Risk | undefined {
  if (told?.risk !== undefined) return told.risk;
  const flaws = harmfulFlaws(run, told);
  if (flaws.length > 1) return { text: strings.hasFlaws(flaws.map(({ title }) => strings.quoted(title))) };
  if (flaws[0] !== undefined) return { text: strings.lacksRule(asSentence(flaws[0].rule)) };
  // A changed rule may well be safe, but no single run shows that.
  return run.scenario.rules && hasDeparted(run) ? { text: noProof } : undefined;
}

/** Those that can break a claim, without those whose rules all belong to parts that the settings switch off. */
export function harmfulFlaws(run: Simulation, told: OutcomeTelling | undefined): readonly Flaw[] {
  const { scenario, protocol } = run;
  const isOff = ({ changes }: Flaw) =>
    changes !== undefined &&
    rulesOf(protocol).every((rule) => !Object.hasOwn(changes, rule.id) || ruleLacks(rule, scenario, protocol));
  return told?.toleratesFlaws ? [] : flawsInForce(run).filter((flaw) => flaw.breaks.length > 0 && !isOff(flaw));
}

function tellUndone(run: Simulation): Words | undefined {
  const { request } = unsentRequests(run).at(-1) ?? {};
  if (request !== undefined) return strings.wasNotSent(request.client, requestText(request));
  const { scenario, trace } = run;
  const done = new Set(eventsOfKind(trace, 'fault').map((id) => trace.subject(id)));
  const action = scenario.faults.find(
    (fault, index) =>
      fault.kind === 'trigger' && !done.has(index) && originOf(run).ownFaults.includes(index) && isAction(run, fault),
  );
  return action && strings.wasNotDone(nameOfFault(run, action));
}
