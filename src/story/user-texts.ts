/** Finds the ids of processes in the user's own keys, values and names, where they stand for no process. */

import { memoize } from '../core/base/memoize.ts';
import { linesOfLabel } from '../core/model/mark.ts';
import type { Json, ProcessId, Scenario } from '../core/model/scenario.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';

export interface NamedRun {
  readonly protocol: Pick<ProtocolDefinition, 'names' | 'englishNames' | 'ownOperations' | 'splitsTexts'>;
  readonly scenario: Pick<Scenario, 'names' | 'labels' | 'processes' | 'clients'> &
    Partial<Pick<Scenario, 'workload' | 'initial' | 'options' | 'faults' | 'rules'>>;
}

/** An id at an index of a text. */
export interface Occurrence {
  readonly text: string;
  readonly index: number;
}

interface Lookalikes {
  /** Ids that are shown alone as a key or value, so that nothing tells them from the process. */
  readonly ambiguous: ReadonlySet<ProcessId>;
  readonly occurrences: ReadonlyMap<ProcessId, readonly Occurrence[]>;
}

export const lookalikesIn = memoize(findLookalikes, ({ scenario }) => [scenario]);

function findLookalikes(run: NamedRun): Lookalikes {
  const { scenario, protocol } = run;
  const ambiguous = new Set<ProcessId>();
  const occurrences = new Map<ProcessId, Occurrence[]>(
    [...scenario.processes, ...scenario.clients].map((id) => [id, []]),
  );
  const data = new Set(dataOf(run));
  for (const text of new Set([...data, ...Object.values(scenario.names ?? {})]))
    for (const { 0: word, index } of text.matchAll(/\w+/g)) {
      if (!occurrences.has(word)) continue;
      const isAlone = !/[\p{L}\p{N}]/u.test(text.replace(word, ''));
      if (data.has(text) && (isAlone || protocol.splitsTexts)) ambiguous.add(word);
      else if (!isAlone) occurrences.get(word)?.push({ text: text.trimEnd(), index });
    }
  return { ambiguous, occurrences };
}

/** An argument that takes a server is a reference, and no data. */
function dataOf({
  protocol,
  scenario: { workload = [], initial = {}, options = {}, faults = [] },
}: NamedRun): readonly string[] {
  const asked = workload.flatMap(({ op, key, value, expected, args = {} }) => {
    const takes = protocol.ownOperations?.find((one) => one.op === op)?.takes;
    const isData = ([name, given]: [string, Json]) =>
      takes ? takes[name] === 'text' : typeof given === 'string' && /\W/.test(given);
    return [
      key,
      value,
      expected,
      ...Object.entries(args)
        .filter(isData)
        .map(([, given]) => given),
    ];
  });
  const stored = Object.values(initial).flatMap((fields) => Object.entries(fields).flat());
  // A prompt's text follows its name: `broadcast:Lunch?`.
  const prompted = faults.flatMap((fault) =>
    fault.kind === 'trigger' ? [/:(.+)/s.exec(fault.timer)?.[1], ...linesOfLabel(fault.label ?? '')] : [],
  );
  return [...asked, ...prompted, ...stored, ...Object.values(options)].filter((one) => typeof one === 'string');
}

/** Whether the user's text stands around the id that is shown, whole or up to where it was cut. */
export function isPartOf(shown: Occurrence, written: Occurrence): boolean {
  return [-1, 1].every((step) => {
    for (let offset = step; ; offset += step) {
      const [wanted, found] = [written.text[written.index + offset], shown.text[shown.index + offset]];
      if (wanted === undefined || wanted === '\n' || found === '…') return true;
      if (wanted !== found) return false;
    }
  });
}
