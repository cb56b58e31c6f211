/** The processes and clients of a run (its cast), and validation of references to them. */

import { listed, quote } from '../../base/sentences.ts';
import type { ProcessId } from '../../model/scenario.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import type { CheckedJson } from '../json/json-schema.ts';
import { MAX_PROCESSES } from '../limits.ts';
import type { ProblemList } from '../problems.ts';

export interface Cast {
  readonly processes: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
}

export function numbered(letter: 'S' | 'C', count: number): readonly ProcessId[] {
  return Array.from({ length: count }, (_, index) => `${letter}${index + 1}`);
}

/** The default names for `count` processes. */
export function namesOf(count: number, protocol: Pick<ProtocolDefinition, 'named'>): readonly ProcessId[] {
  return protocol.named?.(count) ?? numbered('S', count);
}

/** Resolves the ids of processes and clients. Reports counts that the protocol rejects and ambiguous ids. */
export function castOf(json: CheckedJson, protocol: ProtocolDefinition, problems: ProblemList): Cast {
  const requested = json.processes ?? protocol.defaults.processes;
  const processes = typeof requested === 'number' ? namesOf(requested, protocol) : requested;
  const clients = numbered('C', json.clients ?? protocol.defaults.clients);
  const [min, max] = [protocol.limits.processes[0], Math.min(protocol.limits.processes[1], MAX_PROCESSES)];
  const count = typeof requested === 'number' ? requested : requested.length;
  const message = `${protocol.id} runs with ${min === max ? min : `${min} to ${max}`} processes, not ${count}`;
  if (processes.length < min || processes.length > max) problems.add('processes', message);
  else if (count !== processes.length) problems.warn?.({ path: 'processes', message, isMisfit: true });
  const error = protocol.checkCast?.(processes, clients);
  if (error !== undefined) problems.add('processes', error);
  for (const [index, process] of processes.entries()) {
    const path = `processes[${index}]`;
    if (processes.indexOf(process) < index) problems.add(path, `${quote(process)} is there twice`);
    if (clients.includes(process)) problems.add(path, `${quote(process)} is the name of a client`);
    if (protocol.options.some((option) => option.id === process)) {
      problems.add(path, `${quote(process)} is the name of an option of ${protocol.id}`);
    }
  }
  return { processes, clients };
}

/** Whether `id` is a client of the run. If not, reports a problem at `path`. */
export function isClient(id: ProcessId, cast: Cast, path: string, problems: ProblemList): boolean {
  if (cast.clients.includes(id)) return true;
  const known = cast.clients.length === 0 ? ' (it has none)' : listed(cast.clients);
  problems.add(path, `${quote(id)} is no client of this run${known}`);
  return false;
}

/** Why there is no link between these two members of the cast; undefined if there is one. */
export function wrongLink(from: ProcessId, to: ProcessId, cast: Cast): string | undefined {
  if (from === to) return `there is no link from ${from} to itself`;
  if (cast.clients.includes(from) && cast.clients.includes(to)) {
    return `there is no link ${from}-${to}: clients do not talk to each other`;
  }
  return undefined;
}

export function takesClients({ operations, ownOperations = [] }: ProtocolDefinition): boolean {
  return operations.length + ownOperations.length > 0;
}
