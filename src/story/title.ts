/** The displayed title of a scenario. A gallery run's title is shown in the page's language, but stored in English. */
import * as strings from '#strings/moments.ts';
import { lengthText } from '../core/base/words.ts';
import type { Fault, Scenario } from '../core/model/scenario.ts';
import { requestText } from '../core/model/trace/operation-text.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { isLasting } from './faults/fault-kinds.ts';
import { describeFault, faultLabels } from './faults/fault-label.ts';
import { originOf } from './origin.ts';

/** The most faults or requests named in a generated title. More would not fit on a card. */
const MAX_NAMED_LINES = 3;

interface Run {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
}

/** An edit may have made a gallery run's title false, so the title then says where the run came from. */
export function shownTitle(scenario: Scenario, protocol: ProtocolDefinition): string {
  if (scenario.origin !== undefined) return scenario.title;
  const title = originOf({ scenario, protocol }).gallery?.title ?? scenario.title;
  return hasOutdatedTitle({ scenario, protocol }) ? strings.editedFrom(title) : title;
}

/** A title that is never empty: it falls back to the protocol's title. */
export function runTitle(scenario: Scenario, protocol: ProtocolDefinition): string {
  return shownTitle(scenario, protocol) || protocol.title;
}

/** A title that distinguishes runs in a list. An untitled run is named after its first faults, or else its requests. */
export function listedTitle(scenario: Scenario, protocol: ProtocolDefinition): string {
  const title = shownTitle(scenario, protocol);
  if (title !== '') return title;
  const faults = scenario.faults.map(faultLabels(protocol, scenario, (fault) => asEvent(fault, protocol)));
  const requests = scenario.workload.filter(({ when }) => 'at' in when).map(requestText);
  const lines = [...new Set(faults.length > 0 ? faults : requests)];
  const named = [...lines.slice(0, MAX_NAMED_LINES), ...(lines.length > MAX_NAMED_LINES ? ['…'] : [])];
  return named.length === 0 ? protocol.title : strings.titleWithLines(protocol.title, named.join('; '));
}

/** Describes a fault as an event ("S4 crashes"), because a state ("S4 is down") would not be true of the whole run. */
function asEvent(fault: Fault, protocol: ProtocolDefinition): string {
  if (fault.kind === 'crash') return String(strings.crashes(fault.process));
  const words = describeFault(fault, protocol);
  const until = isLasting(fault) ? fault.until : undefined;
  return until === undefined ? words : strings.lasting(words, lengthText(until - fault.at));
}

/** For a picture in someone's own slides, where it does not matter which run it was edited from. */
export function plainTitle(run: Run): string {
  return hasOutdatedTitle(run) ? run.protocol.title : runTitle(run.scenario, run.protocol);
}

/** The title as it is written in the scenario, unless an edit may have made it false. */
export function writtenTitle(run: Run): string {
  return hasOutdatedTitle(run) ? run.protocol.title : run.scenario.title;
}

/** The words for a file's name. They are in English, as a gallery run's scenario is. */
export function fileTitle(run: Run): string {
  return hasOutdatedTitle(run) ? `edited from ${run.scenario.title}` : run.scenario.title;
}

/**
 * Whether this is an edited gallery run that still has the gallery's title. A title set by the user is never outdated.
 */
function hasOutdatedTitle(run: Run): boolean {
  return run.scenario.origin === undefined && originOf(run).isEdited;
}
