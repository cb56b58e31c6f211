/** Decides how the healthy links of a finished picture look: hidden beside arrows, and green where they have just healed. */

import { padded } from '../../../core/base/geometry.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { line } from '../../shapes.ts';
import { passesThrough } from '../../track.ts';
import type { DrawnLink } from '../elements/links.ts';
import { isSlide } from '../elements/presence.ts';
import { cutsLinks, separates } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { pairKey } from '../needs/space-needs.ts';
import type { Picture } from '../picture.ts';

type Ends = Pick<DrawnLink, 'from' | 'to'>;

export const HEALED = { stroke: 'role-leading', strokeWidth: 2.4 } as const;
/** A mesh is dense if it has this many links, and a circle among them. */
const DENSE = 5;

export function withLinks(picture: Picture, input: SceneInput): Picture {
  const healed = healedPairs(input);
  const hides = hidesHealthyLinks(picture, input);
  if (!hides && healed.length === 0) return picture;
  const links = picture.links.map((link) => {
    if (!isPlain(link)) return link;
    if (isAmong(healed, link)) return { ...link, shapes: [line(link.track.points, HEALED)] };
    return hides ? { ...link, shapes: [], hidden: link.shapes } : link;
  });
  return { ...picture, links };
}

/** The edges of a graph are part of the subject, and stay. */
function isPlain({ fault, isEdge, shapes }: DrawnLink): boolean {
  return fault === '' && !isEdge && shapes.length > 0;
}

/** All or none. On the page, a few links say where one can press, unless they get in the way of a label. */
function hidesHealthyLinks({ links, focus }: Picture, input: SceneInput): boolean {
  if (input.focus.length === 0 || input.world.isHeld) return false;
  if (!input.isInteractive) return isSlide(input);
  if (input.about.faults.some(({ fault, phase }) => isOfLinks(fault) && (phase === 'begins' || phase === 'ends')))
    return false;
  const seen = links.filter(({ isSeen }) => isSeen);
  const processes = new Set(seen.flatMap(({ from, to }) => [from, to]));
  if (seen.length >= Math.max(DENSE, processes.size)) return true;
  const labels = focus.flatMap(({ shapes, box }) => (shapes.length > 0 ? padded(box, box.height / 2) : []));
  return links.some((link) => isPlain(link) && labels.some((box) => passesThrough(link.track.points, box)));
}

function isOfLinks(fault: Fault): boolean {
  return cutsLinks(fault) || fault.kind === 'degrade';
}

/** The directions that work again, at the moment at which a fault ends. A partition that another replaces heals nothing. */
export function healedPairs(input: SceneInput, only?: Fault): readonly Ends[] {
  const { about, world, moment, run } = input;
  const ended = about.faults.filter(
    ({ fault, phase }) => phase === 'ends' && isOfLinks(fault) && fault === (only ?? fault),
  );
  if (ended.length === 0 || moment?.at !== world.at) return [];
  if (about.faults.some(({ fault, phase }) => phase === 'begins' && fault.kind === 'partition')) return [];
  const faulty = world.links.filter(({ cut, degraded }) => cut || degraded);
  const { lanes } = run.trace;
  return lanes
    .flatMap((from) => lanes.map((to) => ({ from, to })))
    .filter((ends) => ends.from !== ends.to && ended.some(({ fault }) => hits(fault, ends)) && !isAmong(faulty, ends));
}

function hits(fault: Fault, { from, to }: Ends): boolean {
  if (fault.kind === 'partition' || fault.kind === 'isolate') return separates(fault, from, to);
  return 'from' in fault && [from, '*'].includes(fault.from) && [to, '*'].includes(fault.to);
}

export function isAmong(pairs: readonly Ends[], { from, to }: Ends): boolean {
  return pairs.some((one) => pairKey(one.from, one.to) === pairKey(from, to));
}
