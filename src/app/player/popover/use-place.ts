/** Measures a menu and the page around it, and places the menu again when its size changes. */
import { useLayoutEffect, useState } from 'react';
import { readAddress } from '../../../core/scenario/json/json-values.ts';
import { withNames } from '../../../story/names.ts';
import type { Anchor } from '../../../views/intents.ts';
import { session } from '../../document/session/session.ts';
import type { PopoverTarget } from '../../document/session/ui.ts';
import { overlaps, placeMenu, type Surroundings } from './place-menu.ts';

/** To the window's edges, px. */
const MARGIN = 8;
/** What was pressed at a point may reach this far from it, px. */
const REACH = 16;
/** Both borders of the menu, px. */
const BORDERS = 2;
/** With less room above and beside Play, as in a small frame, a menu needs the whole window, px. */
const LEAST_ROOM = { above: 400, beside: 800 };
/** The menus with a long second level open where they have this much room, px. */
const GROWN_HEIGHTS: Partial<Record<PopoverTarget['kind'], number>> = {
  process: 420,
  message: 400,
  link: 300,
  event: 300,
};

/** `content` has the menu's full height, also while the menu scrolls. */
export function usePlace(content: HTMLElement | null, target: PopoverTarget, anchor: Anchor): Anchor | undefined {
  const [place, setPlace] = useState<Anchor>();
  useLayoutEffect(() => {
    if (content === null) return;
    // Measured once, so that the menu holds still when an edit changes the picture.
    const around = boxesAround(target, anchor);
    let last: Anchor | undefined;
    const update = () => {
      const width = content.parentElement?.offsetWidth ?? 0;
      const height = Math.ceil(content.getBoundingClientRect().height) + BORDERS;
      last = placeMenu({ width, height }, { ...around, room: roomFor(anchor) }, last);
      setPlace(last);
    };
    update();
    const observer = new ResizeObserver(update);
    observer.observe(content);
    observer.observe(document.documentElement);
    return () => observer.disconnect();
  }, [content, target, anchor]);
  return place;
}

/** The sentence is important, with the processes that it names and the ends of a pressed link or message. */
function boxesAround(target: PopoverTarget, anchor: Anchor): Omit<Surroundings, 'room'> {
  const run = session.getState().simulation;
  const sentence = document.querySelector('[data-sentence]');
  const link = target.kind === 'message' ? readAddress(target.message) : target.kind === 'link' ? target : undefined;
  const isNamed = (id: string) =>
    (sentence?.textContent ?? '').split(withNames(run, id)).some((rest, index) => index > 0 && !/^\w/.test(rest));
  const processes = run.trace.lanes.filter((id) => id === link?.from || id === link?.to || isNamed(id));
  const around = { x: anchor.x - REACH, y: anchor.y - REACH, width: 2 * REACH, height: anchor.height + 2 * REACH };
  const own = target.kind === 'process' ? boxesOf(target.process) : [];
  return {
    target: own.find((box) => overlaps(box, anchor)) ?? (anchor.width > 0 ? anchor : around),
    grownHeight: GROWN_HEIGHTS[target.kind] ?? 0,
    important: [...processes.flatMap(boxesOf), ...(sentence ? [sentence.getBoundingClientRect()] : [])],
  };
}

function boxesOf(process: string): readonly Anchor[] {
  return [...document.querySelectorAll(`[data-process="${CSS.escape(process)}"]`)].map((one) =>
    one.getBoundingClientRect(),
  );
}

/** Play stays free, so that a paused run can be played: a menu stays right of it, or else above it. */
function roomFor({ x, y }: Anchor): Anchor {
  const { top = 0, right = 0 } = document.querySelector('[data-play]')?.getBoundingClientRect() ?? {};
  const isBeside = x > right && innerWidth - right >= LEAST_ROOM.beside;
  const left = MARGIN + (isBeside ? right : 0);
  const bottom = !isBeside && top > Math.max(y, LEAST_ROOM.above) ? Math.min(top, innerHeight) : innerHeight;
  return { x: left, y: MARGIN, width: innerWidth - MARGIN - left, height: bottom - 2 * MARGIN };
}
