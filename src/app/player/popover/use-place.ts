/** Measures a popover and the page around it, and places the popover again when its size changes. */

import { useLayoutEffect, useState } from 'react';
import { overlaps } from '../../../core/base/geometry.ts';
import type { Anchor } from '../../../views/intents.ts';
import type { PopoverTarget } from '../../document/session/ui.ts';
import { placeMenu } from './place-menu.ts';
import { isSheet, LEAST_SHEET, panelRoom, placePanel } from './place-panel.ts';

/** A row of actions and a diagram's editor stand beside what was pressed. A panel keeps clear of the picture. */
export type Shape = 'row' | 'editor' | 'panel';

/** To the window's edges, px. */
const MARGIN = 8;
/** What was pressed at a point may reach this far from it, px. */
const REACH = 16;
/** Both borders of the popover, px. */
const BORDERS = 2;
/** With less room above and beside Play, as in a small frame, a menu needs the whole window, px. */
const LEAST_ROOM = { above: 400, beside: 800 };

type Placer = (last: Anchor | undefined) => Anchor;

/** `content` has the popover's full height, also while the popover scrolls. */
export function usePlace(
  content: HTMLElement | null,
  shape: Shape,
  target: PopoverTarget,
  anchor: Anchor,
): Anchor | undefined {
  const [place, setPlace] = useState<Anchor>();
  useLayoutEffect(() => {
    if (content === null) return;
    const placer = (shape === 'panel' ? panelPlacer : menuPlacer)(content, pressedBox(target, anchor));
    let last: Anchor | undefined;
    const update = () => {
      last = placer(last);
      setPlace(last);
    };
    update();
    const observer = new ResizeObserver(update);
    observer.observe(content);
    observer.observe(document.documentElement);
    return () => observer.disconnect();
  }, [content, shape, target, anchor]);
  return place;
}

function menuPlacer(content: HTMLElement, target: Anchor): Placer {
  // Measured once, so that the menu holds still when an edit changes the picture.
  const important = boxesOf('[data-process], [data-sentence], [data-aside], [data-tool-bar]');
  return (last) => {
    const size = { width: content.parentElement?.offsetWidth ?? 0, height: heightOf(content) };
    return placeMenu(size, { target, important, room: roomFor(target) }, last);
  };
}

function panelPlacer(content: HTMLElement, target: Anchor): Placer {
  return (last) => {
    const window = { width: document.documentElement.clientWidth, height: innerHeight };
    const [column] = boxesOf('[data-aside]');
    if (last === undefined && column === undefined && isSheet(window)) scrollAboveSheet();
    const [picture = target] = boxesOf('[data-figure]');
    const [story] = boxesOf('[data-answer-room]');
    const room = panelRoom({ window, picture, target, column, controlsTop: story && story.y + story.height });
    // The content's height depends on its width.
    content.style.width = last === undefined ? `${room.width - BORDERS}px` : '';
    return placePanel(heightOf(content), room, last);
  };
}

/** Scrolls what is above the picture out of view, as far as the sheet needs that room. */
function scrollAboveSheet(): void {
  const player = document.querySelector('[data-player]');
  const [picture] = boxesOf('[data-figure]');
  if (player === null || picture === undefined) return;
  const covered = picture.bottom - (innerHeight - LEAST_SHEET);
  player.scrollTop += Math.max(0, Math.min(Math.ceil(covered), picture.top - player.getBoundingClientRect().top));
}

function heightOf(content: HTMLElement): number {
  return Math.ceil(content.getBoundingClientRect().height) + BORDERS;
}

function pressedBox(target: PopoverTarget, anchor: Anchor): Anchor {
  const around = { x: anchor.x - REACH, y: anchor.y - REACH, width: 2 * REACH, height: anchor.height + 2 * REACH };
  const own = target.kind === 'process' ? boxesOf(`[data-process="${CSS.escape(target.process)}"]`) : [];
  return own.find((box) => overlaps(box, anchor)) ?? (anchor.width > 0 ? anchor : around);
}

/** Only those that are laid out. On a phone the column has no box. */
function boxesOf(selector: string): readonly DOMRect[] {
  return [...document.querySelectorAll(selector)]
    .map((one) => one.getBoundingClientRect())
    .filter(({ width }) => width > 0);
}

/** Play stays free, so that a paused run can be played: a menu stays right of it, or else above it. */
function roomFor({ x, y }: Anchor): Anchor {
  const { top = 0, right = 0 } = document.querySelector('[data-play]')?.getBoundingClientRect() ?? {};
  const isBeside = x > right && innerWidth - right >= LEAST_ROOM.beside;
  const left = MARGIN + (isBeside ? right : 0);
  const bottom = !isBeside && top > Math.max(y, LEAST_ROOM.above) ? Math.min(top, innerHeight) : innerHeight;
  return { x: left, y: MARGIN, width: innerWidth - MARGIN - left, height: bottom - 2 * MARGIN };
}
