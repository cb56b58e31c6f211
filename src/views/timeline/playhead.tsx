/** The timeline's playhead: a vertical line at the current time, which is also a keyboard-accessible slider. */

import type { KeyboardEvent } from 'react';
import * as strings from '#strings/timeline.ts';
import { timeText } from '../../core/base/words.ts';
import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import { pointedTime, type TimeScale, xOf } from '../../draw/timeline/axes/scale.ts';
import { classes } from '../ui/classes.ts';
import { type Playhead as Motion, useMotion, useStepwiseMotion, write } from '../ui/motion.ts';
import { useDrag } from '../ui/use-drag.ts';
import styles from './axis.module.css';
import { flagAt } from './flag.ts';
import frame from './timeline.module.css';

interface PlayheadProps {
  readonly cursor: TrueTime;
  /** Drives the animation between renders. Without it, the line stays at `cursor`. */
  readonly playhead: Motion | undefined;
  readonly duration: Micros;
  readonly scale: TimeScale;
  readonly onSeek: (at: TrueTime) => void;
}

/** Keyboard steps, µs. */
const STEP = 10_000;
const LARGE_STEP = 100_000;

export function Playhead({ cursor, playhead, duration, scale, onSeek }: PlayheadProps) {
  const element = useMotion<HTMLDivElement>(playhead, (line, at) => moveTo(line, at, scale));
  const words = useStepwiseMotion<HTMLDivElement>(playhead, updateTime);
  const now = () => playhead?.now() ?? cursor;
  const seek = (at: TrueTime) => onSeek(Math.min(Math.max(Math.round(at), 0), duration));
  const { handlers } = useDrag({
    grab: () => xOf(scale, now()),
    onMove: (from, by) => seek(pointedTime(scale, from + by.x)),
  });
  const x = xOf(scale, cursor);
  const flag = flagAt(cursor, scale);
  if (flag === undefined) return <OffscreenIndicator after={x > scale.width} cursor={cursor} onSeek={onSeek} />;
  const onKeyDown = (event: KeyboardEvent) => {
    const at = timeForKey(event, now(), duration);
    if (at === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    seek(at);
  };
  return (
    <div ref={element} className={classes(frame.moment, styles.playhead)} style={{ transform: lineAt(x) }}>
      <div className={styles.playheadLine} />
      <div
        ref={words}
        className={styles.playheadFlag}
        style={{ transform: flagTransform(flag - x) }}
        role="slider"
        tabIndex={0}
        aria-label={strings.playhead}
        aria-orientation="horizontal"
        aria-valuemin={0}
        aria-valuemax={duration / 1000}
        aria-valuenow={cursor / 1000}
        aria-valuetext={timeText(cursor)}
        data-grip="playhead"
        onKeyDown={onKeyDown}
        {...handlers}
      >
        {timeText(cursor)}
      </div>
    </div>
  );
}

/** Moves the line and its flag to `at`. A position out of view is left to the next render. */
function moveTo(line: HTMLElement, at: TrueTime, scale: TimeScale): void {
  const flag = line.lastElementChild;
  const x = xOf(scale, at);
  const middle = flagAt(at, scale);
  if (middle === undefined || !(flag instanceof HTMLElement)) return;
  line.style.transform = lineAt(x);
  flag.style.transform = flagTransform(middle - x);
}

function updateTime(flag: HTMLElement, at: TrueTime): void {
  if (!write(flag, timeText(at))) return;
  flag.setAttribute('aria-valuenow', String(at / 1000));
  flag.setAttribute('aria-valuetext', timeText(at));
}

function lineAt(x: number): string {
  return `translateX(${x.toFixed(2)}px)`;
}

function flagTransform(lean: number): string {
  return `translateX(${lean.toFixed(1)}px) translateX(-50%)`;
}

/** Tells on which side the playhead is when it is out of view. */
function OffscreenIndicator({
  after,
  cursor,
  onSeek,
}: {
  readonly after: boolean;
  readonly cursor: TrueTime;
  readonly onSeek: (at: TrueTime) => void;
}) {
  return (
    <button
      type="button"
      tabIndex={-1}
      className={classes(styles.elsewhere, after ? styles.after : styles.before)}
      aria-label={strings.playheadOutside(timeText(cursor), after)}
      onClick={() => onSeek(cursor)}
    >
      {after ? '›' : '‹'}
    </button>
  );
}

function timeForKey(event: KeyboardEvent, cursor: TrueTime, duration: Micros): TrueTime | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey) return undefined;
  const step = event.shiftKey ? LARGE_STEP : STEP;
  switch (event.key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return cursor - step;
    case 'ArrowRight':
    case 'ArrowUp':
      return cursor + step;
    case 'PageDown':
      return cursor - 10 * STEP;
    case 'PageUp':
      return cursor + 10 * STEP;
    case 'Home':
      return 0;
    case 'End':
      return duration;
    default:
      return undefined;
  }
}
