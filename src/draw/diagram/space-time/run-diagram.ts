/** The plain diagram of a run, for the page and for files. */

import { sort } from 'd3';
import * as strings from '#strings/diagram.ts';
import { boxAt } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { type Drawing, layer } from '../../drawing.ts';
import { paragraph } from '../diagram.ts';
import { type DiagramChoices, diagramChoices } from './choices.ts';
import { MAX_EVENTS, MAX_MESSAGES } from './chosen-events.ts';
import { drawLayout } from './draw-layout.ts';
import { withFirstPart } from './first-part.ts';
import { type Layout, layOut } from './layout.ts';
import { readRun } from './read-run.ts';

export interface RunDiagram {
  readonly choices: DiagramChoices;
  /** undefined: the span is too long, and the drawing only says so. */
  readonly layout: Layout | undefined;
  /** What the picture lacks. */
  readonly warning: string | undefined;
  /** The times at which it gains something. */
  readonly steps: readonly TrueTime[];
  draw(until?: TrueTime): Drawing;
}

const NOTICE = { width: 640, height: 80 };

/** A long run shows its first part, unless its marks or `overrides` choose what is shown. */
export function runDiagram(given: Simulation, overrides?: Partial<DiagramChoices>, hasRoomToDraw = false): RunDiagram {
  const run = (overrides?.from ?? overrides?.to) === undefined ? withFirstPart(given) : given;
  const choices = diagramChoices(run, overrides);
  const content = readRun(run, choices);
  if (content === undefined) {
    const warning = strings.tooLong(MAX_MESSAGES, MAX_EVENTS);
    const { shapes, ...size } = paragraph(warning, NOTICE.width - 20);
    const place = boxAt({ x: NOTICE.width / 2, y: NOTICE.height / 2 }, size);
    const draw = () => ({ ...NOTICE, words: warning, layers: [layer(shapes, { x: place.x, y: place.y })] });
    return { choices, layout: undefined, warning, steps: [choices.to], draw };
  }
  const layout = layOut(content, { ...choices, hasRoomToDraw });
  const times = new Set([
    ...content.dots.map(({ at }) => at),
    ...content.arrows.map(({ endsAt }) => endsAt),
    ...layout.remarks.flatMap(({ kind, from }) => (kind === 'frame' ? [] : from)),
  ]);
  return {
    choices,
    layout,
    warning: layout.unplaced > 0 ? strings.unplaced(layout.unplaced) : undefined,
    steps: times.size > 0 ? sort(times) : [choices.to],
    draw: (until) => drawLayout(layout, until),
  };
}
