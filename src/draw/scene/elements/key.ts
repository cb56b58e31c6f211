/** The legend below a scene, which explains the visible icons. */
import * as strings from '#strings/scene.ts';
import type { Point } from '../../../core/base/geometry.ts';
import type { Layer } from '../../drawing.ts';
import { path, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { KEY_ICONS, type KeyIcon } from '../needs/space-needs.ts';
import type { DrawnCard } from './card.ts';
import { drawDisk } from './rows.ts';
import { drawStopwatch, timerPath } from './timer.ts';

interface Entry {
  readonly words: string;
  readonly width: number;
  readonly isOn: (card: DrawnCard) => boolean;
  /** Draws the icon centred on `at`. */
  readonly draw: (at: Point) => readonly Shape[];
}

const GAP = { words: 6, entries: 18 };

const ENTRIES: Readonly<Record<KeyIcon, Entry>> = {
  timer: {
    words: strings.keyTimer,
    width: 14,
    isOn: ({ timer }) => timer !== undefined,
    draw: (at) => [
      ...drawStopwatch(at, 'epoch-0'),
      path(timerPath({ ...at, setAt: 0, dueAt: 3 }, 1), { fill: 'epoch-0' }),
    ],
  },
  disk: {
    words: strings.onDisk,
    width: 11,
    isOn: ({ rows, content }) => rows.some(({ row }) => content.rows[row]?.stable),
    draw: (at) => [drawDisk(at)],
  },
};

/** Centres the legend in its strip, and drops trailing entries that do not fit. */
export function drawKey({ key, frame, scale }: Arrangement, cards: readonly DrawnCard[]): Layer | undefined {
  if (key === undefined) return undefined;
  const available = (frame.width * scale) / key.scale;
  const shapes: Shape[] = [];
  let x = GAP.entries / 2;
  for (const icon of KEY_ICONS.filter((one) => cards.some(ENTRIES[one].isOn))) {
    const { words, width, draw } = ENTRIES[icon];
    const next = x + width + GAP.words + textWidth(words, FONTS.label) + GAP.entries;
    if (next > available) break;
    shapes.push(
      ...draw({ x: x + width / 2, y: 0 }),
      text(words, { x: x + width + GAP.words, y: 0 }, FONTS.label, 'muted'),
    );
    x = next;
  }
  const left = ((available - x + GAP.entries / 2) / 2) * key.scale;
  const middle = frame.height * scale + key.height / 2;
  return { x: Math.round(left), y: Math.round(middle), scale: key.scale, shapes };
}
