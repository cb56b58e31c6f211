/** The time under a drawing of a run: its ticks, the playhead, the future paler than the past. Pressing it moves the playhead. */

import { type ScaleLinear, scaleLinear } from 'd3';
import type { PointerEvent } from 'react';
import { timeText } from '../../base/words.ts';
import type { TrueTime } from '../../sim/scenario.ts';
import { pointIn } from '../ui/on-screen.ts';
import { Note } from './label.tsx';
import styles from './time-strip.module.css';

/** Room for the ticks, px. */
export const TICKS = 20;
const SPACING = 100;

export type TimeToX = ScaleLinear<number, number>;

/** True time to px, kept between the two edges; `from`: where it begins. */
export function timeToX(until: TrueTime, left: number, right: number, from: TrueTime = 0): TimeToX {
  return scaleLinear([from, until], [left, Math.max(left + 1, right)]).clamp(true);
}

export interface TimeStripProps {
  readonly x: TimeToX;
  /** Edges of what is drawn above the ticks, px. */
  readonly top?: number;
  readonly bottom: number;
  readonly at: TrueTime;
  readonly onSeek: (at: TrueTime) => void;
}

/** Drawn last, over the picture. */
export function TimeStrip({ x, top = 0, bottom, at, onSeek }: TimeStripProps) {
  const [left = 0, right = 0] = x.range();
  const seek = (event: PointerEvent<SVGRectElement>) => {
    const svg = event.currentTarget.ownerSVGElement;
    if (event.buttons % 2 === 1 && svg !== null) onSeek(Math.round(x.invert(pointIn(svg, event).x)));
  };
  return (
    <>
      <rect className={styles.future} x={x(at)} width={right - x(at) + 1} y={top} height={bottom - top} />
      {x.ticks(Math.max(2, Math.floor((right - left) / SPACING))).map((tick) => (
        <Note key={tick} mono size={12} anchor="middle" x={Math.min(x(tick), right - 14)} y={bottom + 15}>
          {timeText(tick, 1)}
        </Note>
      ))}
      <path className={styles.playhead} d={`M${x(at)} ${top}V${bottom + 2}`} />
      <rect
        className={styles.seek}
        x={left}
        width={right - left}
        y={top}
        height={bottom - top + TICKS}
        onPointerDown={seek}
        onPointerMove={seek}
      />
    </>
  );
}
