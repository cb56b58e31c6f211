/** The tried run that a pointer or a key means. A press plays a tried run, so it shows what the map has said. */
import { present } from '../../core/base/assert.ts';
import { clamp } from '../../core/base/geometry.ts';
import { type MapPlan, shareAt, type Target } from '../../story/map/map-plan.ts';
import type { MapSample } from '../../story/map/map-rows.ts';
import { worstSample } from '../../story/map/spans.ts';
import type { MapPicture } from './draw-map.ts';

export interface Spot {
  readonly row: number;
  readonly target: Target;
  readonly span: number;
  /** undefined: nothing was tried in this span. */
  readonly sample: MapSample | undefined;
}

export function spotOfSpan({ rows }: MapPicture, row: number, wanted: number): Spot {
  const spans = present(rows[row], 'row');
  const span = clamp(wanted, 0, spans.length - 1);
  const drawn = present(spans[span], 'span');
  return { row, target: drawn.row.target, span, sample: worstSample(drawn) };
}

/** The nearest sample of the nearest span that has any. Where spans overlap, the narrower one is meant. */
export function spotAt(picture: MapPicture, plan: MapPlan, row: number, x: number): Spot {
  const spans = present(picture.rows[row], 'row');
  const drawn = nearest(
    spans.filter(({ samples }) => samples.length > 0).sort((a, b) => a.box.width - b.box.width),
    ({ box }) => Math.max(box.x - x, x - box.x - box.width, 0),
  );
  const sample = nearest(drawn?.samples ?? [], (one) => Math.abs(xOfSample(picture, plan, one) - x));
  return { ...spotOfSpan(picture, row, drawn ? spans.indexOf(drawn) : 0), sample };
}

export function xOfSample({ area }: MapPicture, plan: MapPlan, { from, to, fault }: MapSample): number {
  return area.x + shareAt(plan, clamp(fault?.at ?? from, from, to)) * area.width;
}

function nearest<Item>(items: readonly Item[], distance: (item: Item) => number): Item | undefined {
  return items.toSorted((a, b) => distance(a) - distance(b))[0];
}
