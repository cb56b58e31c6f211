/** Splitting the network, and moving a process to another side. */
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { MAX_FAULTS } from '../../../core/scenario/limits.ts';
import { type Partition, partitionsAt, sidesOf } from '../../../draw/scene/input/partitions.ts';
import { withNames } from '../../../story/names.ts';
import { type EditPoint, faultOffer, type Offer } from './offer.ts';
import { endFaults } from './target-offers.ts';

/** With fewer servers, two are not the smaller side. */
const FEWEST_FOR_A_PAIR = 4;

/** All others, clients too, form the second side, so that nobody reaches both. */
export function splitOffer(point: EditPoint, side: readonly ProcessId[], title?: string): Offer {
  const everyone = [...point.scenario.processes, ...point.scenario.clients];
  const groups = [everyone.filter((id) => side.includes(id)), everyone.filter((id) => !side.includes(id))];
  const words = withNames(point, title ?? groups.map((group) => group.join(', ')).join(' | '));
  const offer = faultOffer(point, words, { kind: 'partition', groups, at: point.at });
  return groups.some(({ length }) => length === 0) ? { ...offer, obstacle: strings.needsTwoSides } : offer;
}

/** In a whole network a server can be split off. In a split one, any process can change sides. */
export function sideOffers(point: EditPoint, process: ProcessId): readonly Offer[] {
  const partitions = partitionsAt(point.scenario.faults, point.world.at);
  if (partitions.length === 0)
    return pairsWith(point, process).map((pair) => splitOffer(point, pair, strings.splitOffWith(pair[1])));
  return sidesOf(partitions)
    .filter((side) => !side.includes(process))
    .map((side) => moveOffer(point, process, side, partitions));
}

/**
 * At most one pair: the server and its neighbour towards the nearer end of the list. In a ring the clients sit there,
 * so that one wall can enclose the pair and its client.
 */
function pairsWith(
  { scenario: { processes } }: EditPoint,
  server: ProcessId,
): readonly (readonly [ProcessId, ProcessId])[] {
  const index = processes.indexOf(server);
  const outwards = 2 * index < processes.length ? -1 : 1;
  const neighbour = processes[index + outwards] ?? processes[index - outwards];
  return index < 0 || neighbour === undefined || processes.length < FEWEST_FOR_A_PAIR ? [] : [[server, neighbour]];
}

/** The past stays: each partition that changes ends now, and one with the new groups takes the rest of its time. */
function moveOffer(
  point: EditPoint,
  process: ProcessId,
  side: readonly ProcessId[],
  partitions: readonly Partition[],
): Offer {
  const isTarget = (group: readonly ProcessId[]) => group.some((id) => side.includes(id));
  const changed = partitions.filter(({ groups }) => groups.some((one) => one.includes(process) !== isTarget(one)));
  const successors = changed.flatMap(({ kind, groups, until }): readonly Partition[] => {
    const moved = groups
      .map((group) => (isTarget(group) ? [...group, process] : group.filter((id) => id !== process)))
      .filter(({ length }) => length > 0);
    const isOver = moved.length < 2 || (until !== undefined && until <= point.at);
    return isOver ? [] : [{ kind, groups: moved, at: point.at, ...(until !== undefined && { until }) }];
  });
  return {
    title: withNames(point, strings.joinSide(side.join(', '))),
    label: withNames(point, strings.changesSides(process)),
    obstacle:
      point.scenario.faults.length + successors.length > MAX_FAULTS ? strings.tooManyFaults(MAX_FAULTS) : undefined,
    edit: (scenario) => ({ ...scenario, faults: [...endFaults(point, changed)(scenario).faults, ...successors] }),
  };
}
