/** Rejects protocols and claims that cannot be verified, such as those that depend on clocks. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { eventText } from '../../core/sim/selection/selection.ts';
import { checkedMonitors } from './claims.ts';
import { situationNamed } from './never.ts';

/** Subscriptions that the search cannot serve: it models a lost message as one that stays in flight. */
const UNSUPPORTED_TOPICS: ReadonlySet<string> = new Set(['lost', '*']);
const UNTRIED_EVENTS: ReadonlySet<string> = new Set(['lost', 'pause', 'resume', 'restart wiped']);

/**
 * Returns a note on the behaviour that frozen clocks omit (empty if none), or the reason why verification is
 * impossible.
 */
export function checkVerifiable(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  claim: string | undefined,
  atEnd = false,
): Result<string, string> {
  const checked = checkedMonitors(protocol, claim, atEnd);
  const ids = checkedMonitors(protocol, undefined, atEnd).map(({ id }) => id);
  if (checked.length === 0 && claim === undefined) return fail(`${protocol.title} has no safety claim`);
  if (checked.length === 0)
    return fail(
      checkedMonitors(protocol, claim, true).length > 0
        ? `"${claim}" is a claim about the end of a run: add --at-end`
        : `"${claim}" is no safety claim of ${protocol.id} (${ids.join(', ')})`,
    );
  const events = situationNamed(protocol, claim)?.goal?.latches.map(({ event }) => event) ?? [];
  const untried = events.find((event) =>
    UNTRIED_EVENTS.has(eventText(event?.kind, event?.kind === 'restart' ? event.name : undefined)),
  );
  if (untried !== undefined)
    return fail(`The goal asks for "${eventText(untried.kind, untried.name)}", which only runs with real timing have`);
  const clockNote = withoutTime(scenario, protocol);
  const unsupported = checked.find(
    ({ on, untimed }) => untimed === undefined && on.some((name) => UNSUPPORTED_TOPICS.has(name)),
  );
  return clockNote.ok && unsupported !== undefined
    ? fail(
        `The claim ${unsupported.id} asks which messages are lost, and here a lost message is one that never arrives`,
      )
    : clockNote;
}

function withoutTime(scenario: Scenario, protocol: ProtocolDefinition): Result<string, string> {
  if (protocol.withoutTime !== undefined) return protocol.withoutTime(scenario);
  return protocol.readsClock === true
    ? fail(`“${protocol.title}” depends on clocks, and here time is left aside`)
    : ok('');
}
