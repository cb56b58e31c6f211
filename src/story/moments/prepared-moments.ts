/** Finds the moments of a gallery run again in a run that was edited from it, wherever they have moved to. */
import type { Pieces } from '../../core/base/pieces.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { originOf } from '../origin.ts';
import { type Choose, earlierChoice } from './earlier-choice.ts';
import type { Moment } from './moment.ts';

/** Ways in which two sentences tell the same event, the closest first. */
const LIKENESSES: readonly ((one: Moment) => string)[] = [
  ({ at, title }) => `${at} ${title}`,
  ({ title, text }) => `${title} ${text}`,
  ({ title }) => title,
  ({ at, process, weight }) => `${at} ${process} ${weight}`,
];

/** How many moments an edited run has room for: at least; or else a base, and more for each fault and each edit. */
const ROOM = { least: 8, base: 4, fault: 2, edit: 4 };
/** The base includes so many moments before the user's first fault. Further ones there do not count. */
const BEFORE_EDIT = 2;

/** The sentences among `all` that are moments of the unedited gallery run. */
export function* preparedMoments(run: Simulation, all: readonly Moment[], choose: Choose): Pieces<ReadonlySet<Moment>> {
  const { original, isEdited } = originOf(run);
  const gallery = isEdited && original ? yield* earlierChoice(run, original, choose) : undefined;
  if (gallery === undefined) return new Set();
  // All sentences are paired, so that a moment which is gone is not taken for an earlier one with its title.
  const peers = new Map<Moment, Moment>();
  for (const keyOf of LIKENESSES) {
    const taken = new Set(peers.values());
    const free = new Map<string, Moment[]>();
    for (const one of all.filter((other) => !taken.has(other))) {
      const like = free.get(keyOf(one)) ?? [];
      like.push(one);
      free.set(keyOf(one), like);
    }
    for (const one of gallery.all) {
      const peer = peers.has(one) ? undefined : free.get(keyOf(one))?.shift();
      if (peer !== undefined) peers.set(one, peer);
    }
  }
  return new Set(gallery.chosen.flatMap((one) => peers.get(one) ?? []));
}

/** The number of moments, without the outcome, up to which prepared ones are added to `chosen`. */
export function roomForPrepared(run: Simulation, chosen: readonly Moment[]): number {
  const { scenario } = run;
  const { original = scenario, ownFaults, ownRequests } = originOf(run);
  const edits = ownFaults.length + ownRequests.length + Number(!sameGlobalFields(original, scenario));
  const before = chosen.findIndex(({ faults }) => faults?.some((index) => ownFaults.includes(index)));
  const room = ROOM.base + ROOM.fault * scenario.faults.length + ROOM.edit * edits;
  return Math.max(ROOM.least, room) + Math.max(before - BEFORE_EDIT, 0);
}
