/** Finds the time up to which an edited run is still the prepared one. */

import { isSame } from '../core/base/is-same.ts';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import { sameGlobalFields } from '../core/sim/engine/difference.ts';
import { type Line, tickAfter, timesOf, without, withTimes } from '../core/sim/staging/lines.ts';
import { writtenOf, writtenWithout } from '../core/sim/staging/written.ts';

const NEVER = Number.POSITIVE_INFINITY;

/**
 * `forms`: the prepared scenario with plain lines, and then as it is meant. More time is no edit, and neither is a new
 * client, which does nothing before its first request.
 */
export function firstEditAt(scenario: Scenario, forms: readonly Scenario[]): TrueTime {
  const [plain] = forms;
  const keepsClients = plain?.clients.every((id, index) => scenario.clients[index] === id);
  if (plain === undefined || !keepsClients || !sameGlobalFields(plain, { ...scenario, clients: plain.clients }))
    return 0;
  const newClients = scenario.clients.slice(plain.clients.length);
  const unpaired = new Map(linesIn(scenario).map((line) => [line, startOf(line, newClients)]));
  const times = linesIn(plain).map((line, index) => {
    const starts = forms.map((form) => startOf(linesIn(form)[index] ?? line, []));
    const [peer] = [...unpaired].find(([, start]) => starts.some((one) => isSame(one, start))) ?? [];
    if (peer === undefined) return timesOf(line)[0];
    unpaired.delete(peer);
    if (forms.some((form) => isSame(writtenOf(linesIn(form)[index] ?? line), writtenOf(peer)))) return NEVER;
    const [end = NEVER, preparedEnd = NEVER] = [timesOf(peer)[1], timesOf(line)[1]];
    if (end === preparedEnd) return NEVER;
    const shorter = Math.min(end, preparedEnd);
    // Two series of regular requests are the same until the longer one makes its first extra request.
    const isRegular = 'when' in line && scenario.model.arrivals !== 'random';
    return isRegular && 'every' in line.when ? tickAfter(line.when, shorter) : shorter;
  });
  return Math.min(...times, ...[...unpaired.keys()].map((line) => timesOf(line)[0]));
}

export function linesIn({ faults, workload }: Scenario): readonly Line[] {
  return [...faults, ...workload];
}

/** The line as it is written, but without its end, and without the sides that new clients were given. */
function startOf(one: Line, newClients: readonly string[]): unknown {
  const { line, condition } = writtenWithout(one, newClients);
  return { ...withTimes(without(line, 'ends'), [timesOf(line)[0], undefined]), condition };
}
