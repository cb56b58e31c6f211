/** Draws the links between logs and cards, and their faults. */

import * as strings from '#strings/scene.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { line, type Shape } from '../../shapes.ts';
import { pointOn, type Track, trackThrough } from '../../track.ts';
import { drawFaultLabel, faultLabelSize } from '../elements/fault-label.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import { claimPlace, type Occupied, placesBeside, placesOn } from '../elements/labels.ts';
import {
  changedByPair,
  type DrawnLink,
  directed,
  drawFaultyLine,
  faultOf,
  HEALTHY_LINK,
  type Link,
  onlyCut,
  underArrows,
} from '../elements/links.ts';
import { isSlide, presenceOf } from '../elements/presence.ts';
import type { CardContent } from '../input/content.ts';
import { partitionedLinks, separates, walledAt } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { layoutNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import { healedPairs, isAmong } from '../overlays/with-links.ts';
import type { LogsLayout } from './layout.ts';
import { areNeighbours, routeOf } from './routes.ts';

/** The gap between a link and a label placed beside it. */
const LABEL_GAP = 12;

interface LinkOptions {
  readonly layout: LogsLayout;
  readonly needs: SpaceNeeds;
  /** Receives the boxes of the new labels. */
  readonly occupied: Occupied;
  readonly focus: readonly DrawnFocus[];
}

/** A link between neighbours runs below their names. */
export function drawLinks(input: SceneInput, options: LinkOptions): readonly DrawnLink[] {
  const { run, world, content, isInteractive } = input;
  const { layout, needs } = options;
  const parted = partitionedLinks(run.scenario, world.at);
  const changed = changedByPair(world.links);
  const used = new Set(
    [...needs.focuses, ...layoutNeeds(needs).focuses].flat().map(({ from, to }) => pairKey(from, to)),
  );
  const omitted = content.cards.filter((card) => !isInteractive && presenceOf(card, input, needs) !== 'full');
  const healed = healedPairs(input);
  const isHealed = (link: Link) => isAmong(healed, link);
  const links = routedLinks(run.trace.lanes, options).map((link) => {
    const states = changed.get(pairKey(link.from, link.to)) ?? [];
    const isParted = parted.has(`${link.from}-${link.to}`);
    const fault = isParted ? strings.cut : faultOf(states, run.scenario.network);
    if (fault === '')
      return isInteractive || !isSlide(input) || isHealed(link) ? drawHealthy(link, layout, used) : link;
    if (isParted)
      return { ...link, fault, shapes: isTinted(link, input, omitted) ? drawFaultyLine(link.track, fault) : [] };
    const oneWay = onlyCut(states);
    const words = oneWay ? strings.cutOneWay : fault;
    const shapes = drawFaultyLine(oneWay ? directed(link, oneWay) : link.track, words);
    return { ...link, shapes, fault, label: drawLabel(link, words, options) };
  });
  // Omit `fate` to keep cuts visible: in this form, a lost message is not drawn on top of its link.
  return underArrows(
    links,
    input.focus.map(({ from, to }) => ({ from, to })),
  );
}

/** The links between neighbours and between processes that exchange messages, with nothing drawn yet. */
function routedLinks(processes: readonly ProcessId[], { layout, needs }: LinkOptions): readonly Link[] {
  const belowNames = -0.5 - layout.headWidth / 2 / layout.pitch;
  return processes
    .flatMap((from, index) => processes.slice(index + 1).map((to) => ({ from, to })))
    .filter((ends) => areNeighbours(layout, ends) || needs.pairs.has(pairKey(ends.from, ends.to)))
    .flatMap((ends) => {
      const points = routeOf({ ...layout, isDense: false }, { ...ends, column: belowNames });
      return points ? { ...ends, track: trackThrough(points), fault: '', shapes: [], label: [] } : [];
    });
}

/** Draws a line between neighbours, and between a card and a log if any moment has a message on their link (`used`). */
function drawHealthy(link: Link, layout: LogsLayout, used: ReadonlySet<string>): Link {
  const { from, to, track } = link;
  const joinsCardAndLog = layout.logs.includes(from) !== layout.logs.includes(to);
  const isSeen = areNeighbours(layout, link) || (joinsCardAndLog && used.has(pairKey(from, to)));
  return isSeen ? { ...link, shapes: [line(track.points, HEALTHY_LINK)] } : link;
}

/**
 * Whether to draw a partitioned link as a faulty band. It is not drawn if a wall already shows the partition, or if one
 * end has an isolation ring and the picture has arrows.
 */
function isTinted(
  { from, to, track }: Link,
  { run, world, content, focus }: SceneInput,
  omitted: readonly CardContent[],
): boolean {
  const isEnd = ({ id }: CardContent) => id === from || id === to;
  if (separates(walledAt(run.scenario.faults, world.at), from, to) || omitted.some(isEnd)) return false;
  const isRinged = content.cards.some((card) => isEnd(card) && card.fault === 'cutOff');
  return track.points.length === 2 && !(isRinged && focus.length > 0);
}

/** On the link, else in the gap between two neighbours, else beside the link. */
function drawLabel(link: Link, words: string, options: LinkOptions): readonly Shape[] {
  const size = faultLabelSize(words);
  const inGap = areNeighbours(options.layout, link) ? placesOn(gapAt(link, options), size) : [];
  const places = [
    ...placesOn(link.track, size),
    ...inGap.toSorted((a, b) => a.x - b.x),
    ...placesBeside(link.track, size, LABEL_GAP),
  ];
  return drawFaultLabel(words, claimPlace(places, options.occupied));
}

/** The line between two neighbours, along their rows. */
function gapAt({ track }: Link, { layout: { block } }: LinkOptions): Track {
  const { y } = pointOn(track, 0.5);
  return trackThrough([block.x, block.x + block.width].map((x) => ({ x, y })));
}
