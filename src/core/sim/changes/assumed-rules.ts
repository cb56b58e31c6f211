/** Withholds the texts of a protocol that assume a rule which the user has changed (docs/dev/rules.md). */

import { uncoloured } from '#say';
import type { EventId } from '../../model/trace/trace-event.ts';
import { rulesOf } from '../../rules/listing.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Assuming } from '../protocol/telling.ts';
import { hasDeparted, NEVER } from './first-departures.ts';
import { isSameRule } from './rule-changes.ts';
import { ruleLines } from './rule-lines.ts';

/** The ids of the changed rules that have departed up to this event. A protocol's texts allow for its own flaws. */
function unforeseenBy({ scenario, protocol, departures }: Simulation, event: EventId): readonly string[] {
  const isInForce = ([id, text]: [string, string]) =>
    ruleLines(scenario).every((line) => line.id !== id || line.process === undefined) &&
    rulesOf(protocol).some((rule) => rule.id === id && isSameRule(rule, text, scenario.rules?.[id]));
  const isFlaw = (id: string) =>
    protocol.flaws.some(({ changes }) => changes?.[id] && Object.entries(changes).every(isInForce));
  return Object.keys(departures).filter((id) => (departures[id] ?? NEVER) <= event && !isFlaw(id));
}

/** What may be said of `tell`'s text at this event. `restsOn` gives the ids of rules that it assumes without saying so. */
export function underChanges<Told extends Assuming>(
  run: Simulation,
  event: EventId,
  tell: () => Told | undefined,
  restsOn?: (told: Told) => readonly string[],
): Told | undefined {
  if (!hasDeparted(run)) return tell();
  const told = attempt(tell);
  if (told === undefined) return undefined;
  const assumed = [...(told.assumes ?? []).map(({ definition }) => definition.id), ...(restsOn?.(told) ?? [])];
  if (assumed.length === 0 || !unforeseenBy(run, event).some((id) => assumed.includes(id))) return told;
  const withheld = { focus: undefined, safe: undefined, consequence: undefined, why: undefined, risk: undefined };
  return told.plain === undefined ? undefined : { ...told, ...withheld, text: uncoloured(told.plain) };
}

/** A changed rule can lead to a state that a text's own assertions exclude. */
function attempt<Told>(tell: () => Told): Told | undefined {
  try {
    return tell();
  } catch (error) {
    if (String(error).includes('Lightcone bug')) return undefined;
    throw error;
  }
}
