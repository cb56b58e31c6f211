/** A diagram: a figure of a protocol that is not about its processes and messages, such as a table. */

import type { Box, Size } from '../../core/base/geometry.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { World } from '../../core/sim/world.ts';
import type { Selection, Target } from '../../story/view/selection.ts';
import type { Color } from '../colors.ts';
import { type Drawing, layer } from '../drawing.ts';
import type { Run } from '../scene/input/content.ts';
import { linesBelow, type Shape } from '../shapes.ts';
import { FONTS, type Font, wrapped } from '../text.ts';

/** One with `prepare` needs long work first, such as other runs. That is done once for a scenario. */
export type Diagram = DrawBlocks | { prepare(run: Pick<Run, 'protocol' | 'scenario'>): Pieces<DrawBlocks> };
/** From top to bottom. They may need more than the view's size. */
export type DrawBlocks = (view: DiagramView) => readonly Block[];

export interface DiagramView extends Run, Size {
  readonly world: World;
  readonly selection: Selection;
  /** false in a file, where nothing can be pressed. */
  readonly isLive: boolean;
}

export interface Block extends Size {
  readonly shapes: readonly Shape[];
  /** What it shows, for a screen reader. */
  readonly words: string;
  readonly buttons?: readonly DiagramButton[];
}

export interface DiagramButton {
  readonly box: Box;
  readonly name: string;
  readonly selects: Target;
  readonly isPressed?: boolean;
}

export type DrawnDiagram = Drawing & Required<Pick<Block, 'words' | 'buttons'>>;

export const LINE = 19;
const MARGIN = { x: 14, y: 8 };

export function* diagramDrawer(
  diagram: Diagram,
  run: Pick<Run, 'protocol' | 'scenario'>,
): Pieces<(view: DiagramView) => DrawnDiagram> {
  const draw = 'prepare' in diagram ? yield* diagram.prepare(run) : diagram;
  return (view) => {
    let bottom = 0;
    const blocks = draw({ ...view, width: view.width - 2 * MARGIN.x, height: view.height - 2 * MARGIN.y }).map(
      (block) => {
        const y = bottom + MARGIN.y;
        bottom = y + block.height;
        return { ...block, x: Math.max((view.width - block.width) / 2, MARGIN.x), y };
      },
    );
    return {
      width: Math.max(view.width, ...blocks.map(({ width }) => width + 2 * MARGIN.x)),
      height: bottom + MARGIN.y,
      layers: blocks.map(({ shapes, x, y }) => layer(shapes, { x, y })),
      words: blocks.map(({ words }) => words).join(' '),
      buttons: blocks.flatMap(({ buttons = [], x, y }) =>
        buttons.map((one) => ({ ...one, box: { ...one.box, x: one.box.x + x, y: one.box.y + y } })),
      ),
    };
  };
}

export function paragraph(words: string, room: number, color: Color = 'ink', font: Font = FONTS.label): Block {
  const shapes = linesBelow(wrapped(words, font, room), { x: 0, y: 0 }, LINE, font, color);
  return { words, shapes, width: Math.max(0, ...shapes.map(({ box }) => box.width)), height: shapes.length * LINE };
}
