/** The values that are chosen, as an observer of all acceptors sees them. More than one is a violation. */

import { changesIn, type ProcessId, type RunSoFar, type Scenario } from '../../toolkit.ts';
import { ballotText } from '../algorithm/ballot.ts';
import { acceptsAtStart, valuesAtStart } from '../algorithm/initial.ts';
import { flaws } from '../algorithm/listing.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { leastQuorums, type Quorums } from '../algorithm/quorum.ts';

interface Chosen {
  readonly value: string;
  /** The acceptors of the first ballot that chose it. */
  readonly of: readonly ProcessId[];
}

/** Those of one process, or else the smallest that any process asks for. */
export function quorumsIn(scenario: Scenario, only?: ProcessId): Quorums {
  return leastQuorums(scenario.processes, (process) => changesIn(scenario, { flaws }, only ?? process));
}

export function chosenValues(
  { trace, scenario }: RunSoFar,
  among: { readonly latest?: number } = {},
): readonly Chosen[] {
  const quorum = quorumsIn(scenario).accepts;
  const ballots = new Map<string, Chosen>();
  for (const { process, detail } of [...acceptsAtStart(scenario), ...stepsIn('accept', trace, among)]) {
    // A proposer that has lost its disk can use a ballot twice.
    const key = `${ballotText(detail.ballot)} ${detail.value}`;
    ballots.set(key, { value: detail.value, of: [...new Set([...(ballots.get(key)?.of ?? []), process])] });
  }
  const won = [...ballots.values()].filter(({ of }) => of.length >= quorum);
  return won.filter(({ value }, index) => won.findIndex((other) => other.value === value) === index);
}

export function wasRequested(value: string, { trace, scenario }: RunSoFar): boolean {
  return trace.operations.some((one) => one.value === value) || valuesAtStart(scenario).includes(value);
}
