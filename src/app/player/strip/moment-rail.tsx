/** The moments as dots on a rail. A press on one goes there, and a drag anywhere moves the playhead. */

import type { ComponentType, PointerEvent } from 'react';
import * as strings from '#strings/workbench.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { type TimeScale, timeAt, xOf } from '../../../draw/timeline/axes/scale.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { useMotion } from '../../../views/ui/motion.ts';
import { pointIn } from '../../../views/ui/on-screen.ts';
import { useDrag } from '../../../views/ui/use-drag.ts';
import { playhead, session, useSession, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';
import styles from './strip.module.css';
import { DOT_WIDTH, thinOut } from './thin-out.ts';

/** A moment's title on the rail, px. */
interface TitleBox {
  readonly index: number;
  readonly left: number;
  readonly right: number;
}

export interface RailLayersProps {
  readonly scale: TimeScale;
  /** No other words may stand there. */
  readonly titles: readonly TitleBox[];
  readonly hidesNames: boolean;
}

interface MomentRailProps {
  readonly Layers: ComponentType<RailLayersProps>;
  readonly moments: readonly Moment[];
  readonly scale: TimeScale;
  readonly span: TimeSpan;
}

/** As in the style sheet. */
const TITLE_FONT = { ...FONTS.strong, size: 13 } as const;
/** The least space between two titles, px. */
const TITLE_GAP = 12;

export function MomentRail({ Layers, moments, scale, span }: MomentRailProps) {
  const named = useNames();
  const current = useWithPlayhead(({ cursor }) => moments.findLastIndex(({ at }) => at <= cursor));
  const isDragging = useSession((state) => state.isDragging);
  const veil = useVeil();
  // A title could answer an open question, or a later one about a process that is hidden until then.
  const hidesTitles = useUi(
    (state) => state.hidesNotes || (forbidsLookingAhead(veil) && state.shownOnly !== undefined),
  );
  const isGoalReached = useUi((state) => state.isGoalReached);
  const colorOf = (result: Moment['result']) => (isGoalReached && result === 'broken' ? 'fine' : result);
  const titles = moments.map(({ title }, index) => (hidesTitles || (veil && index > current) ? '' : named(title)));
  const broken = moments.findIndex(({ result }) => result === 'broken');
  const last = moments.length - 1;
  const places = moments.map(({ at }) => xOf(scale, at));
  const dots = thinOut(places, [veil ? -1 : broken, last], current);
  const titled = [current, broken].filter((index) => dots.has(index));
  const boxes = titleBoxes(titled, titles, places, scale.width);
  const tabStop = current < 0 ? Math.min(...dots) : current;
  const handlers = useScrubbing(scale, span);
  const progress = useMotion<HTMLDivElement>(playhead, (element, at) => {
    element.style.transform = `scaleX(${at >= span.to ? 1 : Math.max(xOf(scale, at) / (scale.width || 1), 0)})`;
  });
  return (
    <div className={styles.rail} data-outdated={isDragging} {...handlers}>
      <div ref={progress} className={styles.progress} />
      <Layers scale={scale} titles={boxes} hidesNames={hidesTitles} />
      <ol className={styles.moments} aria-label={strings.moments}>
        {moments.map(({ at, result }, index) => {
          // A dot that is still to come would hint at the result.
          if (veil === 'result' && index > current && index < last) return null;
          const x = places[index] ?? 0;
          if (!dots.has(index))
            return <li key={`at ${at}`} className={styles.tick} style={{ left: x }} aria-hidden="true" />;
          const title = titles[index];
          const box = boxes.find((one) => one.index === index);
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a moment is its number, and keeps the focus through an edit
            <li key={index} style={{ left: x - DOT_WIDTH / 2, width: DOT_WIDTH }}>
              <button
                type="button"
                className={styles.moment}
                data-moment={index + 1}
                data-dot={index !== current}
                tabIndex={index === tabStop ? undefined : -1}
                data-passed={index < current}
                data-result={title ? colorOf(result) : undefined}
                aria-current={index === current ? 'step' : undefined}
                aria-label={`${index + 1} ${title}`}
                title={title || undefined}
                onClick={() => stopAt(at)}
              >
                <span className={styles.dot}>{index === current && index + 1}</span>{' '}
                {title && (
                  <span className={styles.title} hidden={!box} style={box && { marginLeft: box.left - x }}>
                    {title}
                  </span>
                )}
              </button>
            </li>
          );
        })}
      </ol>
    </div>
  );
}

/** Each `wanted` title is below its dot, as far as it stays on the rail. One that would touch an earlier one is left out. */
function titleBoxes(
  wanted: readonly number[],
  titles: readonly (string | undefined)[],
  places: readonly number[],
  railWidth: number,
): readonly TitleBox[] {
  const placed: TitleBox[] = [];
  for (const index of wanted) {
    const title = titles[index];
    if (!title) continue;
    const width = Math.min(textWidth(title, TITLE_FONT), railWidth);
    const left = Math.min(Math.max((places[index] ?? 0) - width / 2, 0), railWidth - width);
    const right = left + width;
    if (placed.every((one) => one.right + TITLE_GAP <= left || right + TITLE_GAP <= one.left))
      placed.push({ index, left, right });
  }
  return placed;
}

/** A drag keeps the scale that it began with: in a long run, other moments appear as the playhead moves. */
function useScrubbing(scale: TimeScale, { from, to }: TimeSpan) {
  const seek = (held: TimeScale, event: PointerEvent) =>
    stopAt(Math.min(Math.max(timeAt(held, pointIn(event.currentTarget, event).x), from), to));
  return useDrag<TimeScale>({
    slack: 'x',
    captures: 'move',
    grab: () => scale,
    onMove: (held, _by, event) => seek(held, event),
    onDrop: (held, moved, event) => {
      if (!moved && event.target instanceof Element && event.target.closest('button') === null) seek(held, event);
    },
  }).handlers;
}

function stopAt(at: TrueTime): void {
  session.pause(at);
}
