/** The numbered moments on a rail. A press on one goes there, and a drag anywhere moves the playhead. */

import type { CSSProperties, PointerEvent } from 'react';
import * as strings from '#strings/workbench.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { type TimeScale, timeAt, xOf } from '../../../draw/timeline/axes/scale.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { useMotion } from '../../../views/ui/motion.ts';
import { pointIn } from '../../../views/ui/on-screen.ts';
import { useDrag } from '../../../views/ui/use-drag.ts';
import { playhead, session, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';
import styles from './strip.module.css';

interface MomentRailProps {
  readonly moments: readonly Moment[];
  readonly scale: TimeScale;
  readonly span: TimeSpan;
}

/** With less room for each moment, all but the current one are dots, px. */
const NUMBER_WIDTH = 32;

export function MomentRail({ moments, scale, span }: MomentRailProps) {
  const named = useNames();
  const current = useSession(({ cursor }) => moments.findLastIndex(({ at }) => at <= cursor));
  const isDragging = useSession((state) => state.dragBase !== undefined);
  const veil = useVeil();
  // A title could answer an open question, or a later one about a process that is hidden until then.
  const hidesTitles = useUi(
    (state) => state.hidesNotes || (forbidsLookingAhead(veil) && state.shownOnly !== undefined),
  );
  const isGoalReached = useUi((state) => state.isGoalReached);
  const isDense = scale.width > 0 && scale.width < moments.length * NUMBER_WIDTH;
  const handlers = useScrubbing(scale, span);
  const progress = useMotion<HTMLDivElement>(playhead, (element, at) => {
    element.style.transform = `scaleX(${at >= span.to ? 1 : Math.max(xOf(scale, at) / (scale.width || 1), 0)})`;
  });
  return (
    <div className={styles.rail} data-outdated={isDragging} {...handlers}>
      <div ref={progress} className={styles.progress} />
      <ol className={styles.moments} aria-label={strings.moments}>
        {moments.map(({ at, title, text, ownText, result }, index) => {
          const showsTitle = !hidesTitles && !(veil && index > current);
          const isDot = isDense && index !== current;
          const along = { '--along': (index + 0.5) / moments.length } as CSSProperties; // a custom property
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a moment is its number, and keeps the focus through an edit
            <li key={index} style={along}>
              <button
                type="button"
                className={styles.moment}
                data-moment={index + 1}
                data-dot={isDot}
                tabIndex={isDot ? -1 : undefined}
                data-passed={index < current}
                data-result={showsTitle ? (isGoalReached && result === 'broken' ? 'fine' : result) : undefined}
                aria-current={index === current ? 'step' : undefined}
                aria-label={`${index + 1} ${showsTitle ? named(title) : ''}`}
                title={showsTitle ? (ownText ?? named(text)) : undefined}
                onClick={() => stopAt(at)}
              >
                <span className={styles.number}>{!isDot && index + 1}</span>{' '}
                {showsTitle && <span className={styles.title}>{named(title)}</span>}
              </button>
            </li>
          );
        })}
      </ol>
    </div>
  );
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
  session.play(false);
  session.seek(at);
}
