/** A message whose fault the sentence tells is drawn even if no band has it, or one of its ends has no lane. */

import type { Box } from '../../../core/base/geometry.ts';
import { boxAt, clamp } from '../../../core/base/geometry.ts';
import { rect, text } from '../../shapes.ts';
import type { RoutedArrow } from '../elements/arrow-line.ts';
import type { DrawnCard } from '../elements/card.ts';
import { xBefore } from './lanes.ts';
import { bold, ems, type Grid } from './layout.ts';
import type { Story } from './story.ts';

interface Stray {
  readonly arrow: RoutedArrow;
  /** The process without a lane. Its name stands at the arrow's end, and not among the others in the footer. */
  readonly card: DrawnCard | undefined;
}

/** How far its arrow leans to the right, in ems. */
const SLANT = 2;
const RADIUS = 6;

/** `footer` is the free part of the row below the lanes. */
export function straysOf(story: Story, grid: Grid, drawn: readonly RoutedArrow[], footer: Box): readonly Stray[] {
  const { input, lanes } = story;
  const hit = input.focus.filter(
    ({ weight, tone, mark, fate }) => weight === 'key' && tone === 'fault' && (mark || fate === 'lost'),
  );
  return hit.slice(0, 1).flatMap((arrow): readonly Stray[] => {
    const { from, to, message } = arrow;
    const [outside, second] = input.content.cards.filter(({ id }) => (id === from || id === to) && !lanes.includes(id));
    if (message === undefined || second !== undefined || drawn.some((one) => one.message?.send === message.send))
      return [];
    const em = Math.min(grid.em, footer.height / 1.5);
    const width = (ems(outside?.name ?? '') + 1) * em;
    const half = width / 2 + 1; // with its outline
    const start = xBefore(story, grid, message.send, from);
    const x = clamp(start + SLANT * grid.em, footer.x + half, footer.x + footer.width - Math.max(half, grid.em));
    const centre = { x, y: footer.y + footer.height / 2 };
    const yOf = (id: string) => (id === outside?.id ? footer.y : grid.yOf(id));
    const points = [
      { x: from === outside?.id ? x : x - SLANT * grid.em, y: yOf(from) },
      { x, y: yOf(to) },
    ];
    const box = boxAt(centre, { width, height: footer.height - 3 });
    const card = outside && {
      content: outside,
      box,
      radius: RADIUS,
      shapes: [
        rect(box, RADIUS, { fill: 'surface', stroke: 'ink' }),
        text(outside.name, centre, bold(em), 'ink', 'middle'),
      ],
      timer: undefined,
      rows: [],
    };
    return [{ arrow: { ...arrow, points, step: undefined }, card }];
  });
}
