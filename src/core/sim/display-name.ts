/** What a process is called on the page. Scenarios and traces keep its id. */
import { own } from '../base/own.ts';
import type { ProcessId, Scenario } from '../model/scenario.ts';
import type { ProtocolDefinition } from './protocol.ts';

/** The scenario's name for it, else the protocol's, else its id. The only one of its kind has no number. */
export function displayName(
  { names = {} }: Pick<ProtocolDefinition, 'names'>,
  scenario: Pick<Scenario, 'names' | 'processes' | 'clients'>,
  id: ProcessId,
): string {
  const given = own(scenario.names ?? {}, id);
  if (given !== undefined) return given;
  // Among the protocol's names, a single letter stands for the numbered processes of a kind.
  if (id.length === 1) return id;
  const named = own(names, id);
  if (named !== undefined) return named;
  const letters = lettersOf(id);
  const kind = own(names, letters);
  if (kind === undefined) return id;
  const isPeer = (one: ProcessId) => one !== id && lettersOf(one) === letters && own(names, one) === undefined;
  const hasPeers = [...scenario.processes, ...scenario.clients].some(isPeer);
  return hasPeers ? `${kind} ${id.slice(letters.length)}` : kind;
}

/** `S` of `S12`. */
export function lettersOf(id: ProcessId): string {
  return id.replace(/\d+$/, '');
}
