/** The title of a scenario as the page shows it: one of the gallery has it in the language of the page, the scenario itself in English. */
import * as strings from '#strings/moments.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { originOf } from './origin.ts';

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

/** Where a run must have a name: that of its protocol, if it has no title. */
export function runTitle(scenario: Scenario, protocol: ProtocolDefinition): string {
  return shownTitle(scenario, protocol) || protocol.title;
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

/** A title that the user has given stays true. */
function hasOutdatedTitle(run: Run): boolean {
  return run.scenario.origin === undefined && originOf(run).isEdited;
}
