/** What processes are called on the page. Scenarios and traces keep their ids. */
import * as strings from '#strings/moments.ts';
import { own } from '../core/base/own.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { ProcessId, Scenario } from '../core/sim/scenario.ts';

export interface NamedRun {
  readonly protocol: Pick<ProtocolDefinition, 'names'>;
  readonly scenario: Pick<Scenario, 'names' | 'processes' | 'clients'>;
}

/** For views that have the lanes of a trace, and perhaps no scenario. */
export function namedRun(
  protocol: NamedRun['protocol'],
  lanes: readonly ProcessId[],
  names: Scenario['names'] = {},
): NamedRun {
  return { protocol, scenario: { names, processes: lanes, clients: [] } };
}

/** The scenario's name for it, else the protocol's, else its id. The only one of its kind has no number. */
export function nameOf({ protocol: { names = {} }, scenario }: NamedRun, id: ProcessId): string {
  const given = own(scenario.names ?? {}, id) ?? own(names, id);
  if (given !== undefined) return given;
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

/** A quotation, or a word that is not part of a ballot (`2.P1`), an address (`S1-S2.7`), a value (`x=S1`) or a row (`S1→S2`). */
const WORD = /"[^"]*"|(?<![\w.=→-])([A-Za-z][A-Za-z0-9]*)(?:\/(\d+))?(?![\w=→]|[.-]\w)/g;

/** The sentence with the name of each process in place of its id. Quotations, such as a line to type, stay. */
export function withNames(run: NamedRun, sentence: string): string {
  const { processes, clients } = run.scenario;
  // Most texts of a scene are values, and have no process in them.
  const isIn = (id: ProcessId) => sentence.includes(id);
  if (!processes.some(isIn) && !clients.some(isIn)) return sentence;
  return sentence.replace(WORD, (word, id: string = '', number?: string) => {
    const name = processes.includes(id) || clients.includes(id) ? nameOf(run, id) : id;
    if (name === id) return word;
    // Traces call a client's second request C1/2.
    return number && clients.includes(id) ? strings.requestOf(number, name) : name + word.slice(id.length);
  });
}
