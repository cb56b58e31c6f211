/** Finds the links that an active partition or isolation cuts. */
import type { Fault, ProcessId, Scenario, TrueTime } from '../../../core/model/scenario.ts';

export type Partition = Extract<Fault, { kind: 'partition' }>;
type Sides = Partition['groups'];

/** Walls between more sides of overlapping partitions hide the picture, so their links are drawn as cut instead. */
const MAX_SIDES = 4;

export function cutsLinks({ kind }: Fault): boolean {
  return kind === 'partition' || kind === 'isolate' || kind === 'cut';
}

export function partitionsAt(faults: readonly Fault[], at: TrueTime): readonly Partition[] {
  return faults.filter((fault) => fault.kind === 'partition').filter((fault) => isInForce(fault, at));
}

/**
 * The sides that these partitions make together: the members of a side reach each other, and nobody on another side.
 * A process that reaches several sides is on none.
 */
export function sidesOf(partitions: readonly Partition[]): Sides {
  if (partitions.length < 2) return partitions[0]?.groups ?? [];
  const named = partitions.flatMap(({ groups }) => groups.flat());
  const mentions = (id: ProcessId) => named.filter((one) => one === id).length;
  const sides: ProcessId[][] = [];
  // A process that some partitions leave out may reach several sides, so it must not found one.
  for (const id of [...new Set(named)].sort((a, b) => mentions(b) - mentions(a))) {
    const reaches = (other: ProcessId) => !partitions.some((one) => separates(one, id, other));
    const [side, second] = sides.filter((one) => one.some(reaches));
    if (side === undefined) sides.push([id]);
    else if (second === undefined && side.every(reaches)) side.push(id);
  }
  return sides;
}

/** The active partitions as the one that is drawn. It has no groups if there is no wall. */
export function walledAt(faults: readonly Fault[], at: TrueTime): Partition {
  const partitions = partitionsAt(faults, at);
  const sides = sidesOf(partitions);
  // Many partitions that leave a process on no side make a ring or a chain, which one wall would misstate.
  const isClear = partitions.length < 3 || placesAll(sides, partitions);
  const isDrawn = partitions.length === 1 || (isClear && sides.length > 1 && sides.length <= MAX_SIDES);
  return { kind: 'partition', at, groups: isDrawn ? sides : [] };
}

export function placesAll(sides: Sides, partitions: readonly Partition[]): boolean {
  return sides.flat().length === new Set(partitions.flatMap(({ groups }) => groups.flat())).size;
}

/** Returns the cut links as keys of the form `a-b`. */
export function partitionedLinks(
  scenario: Pick<Scenario, 'faults' | 'processes' | 'clients'>,
  at: TrueTime,
): ReadonlySet<string> {
  const ids = [...scenario.processes, ...scenario.clients];
  const links = new Set<string>();
  for (const fault of scenario.faults) {
    if ((fault.kind !== 'partition' && fault.kind !== 'isolate') || !isInForce(fault, at)) continue;
    ids.forEach((a, index) => {
      for (const b of ids.slice(index + 1)) if (separates(fault, a, b)) links.add(`${a}-${b}`);
    });
  }
  return links;
}

/** Whether a partition or an isolation is between two processes at this time. */
export function areSeparated(faults: readonly Fault[], a: ProcessId, b: ProcessId, at: TrueTime): boolean {
  return faults.some(
    (one) => (one.kind === 'partition' || one.kind === 'isolate') && isInForce(one, at) && separates(one, a, b),
  );
}

export function separates(
  fault: Extract<Fault, { kind: 'partition' | 'isolate' }>,
  a: ProcessId,
  b: ProcessId,
): boolean {
  if (fault.kind === 'isolate') return fault.process === a || fault.process === b;
  const [own, other] = [a, b].map((id) => fault.groups.findIndex((group) => group.includes(id)));
  return own !== other && own !== -1 && other !== -1;
}

export function isInForce(fault: Fault, at: TrueTime): boolean {
  return fault.at <= at && !('until' in fault && fault.until !== undefined && fault.until <= at);
}

export function sideLetter(side: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + side);
}
