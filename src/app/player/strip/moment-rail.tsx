/** The moments as dots below the ruler. A press on one goes there, and a drag anywhere moves the playhead. */

import type { PointerEvent, ReactNode } from 'react';
import * as strings from '#strings/workbench.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { type TimeScale, timeAt, xOf } from '../../../draw/timeline/axes/scale.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { pointIn } from '../../../views/ui/on-screen.ts';
import { useDrag } from '../../../views/ui/use-drag.ts';
import { session, useSession, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';
import styles from './strip.module.css';
import { DOT_WIDTH, thinOut } from './thin-out.ts';

interface MomentRailProps {
  /** The layers drawn behind the dots. */
  readonly children: ReactNode;
  readonly moments: readonly Moment[];
  readonly scale: TimeScale;
  readonly span: TimeSpan;
}

export function MomentRail({ children, moments, scale, span }: MomentRailProps) {
  const named = useNames();
  const current = useWithPlayhead(({ cursor }) => moments.findLastIndex(({ at }) => at <= cursor));
  const isDragging = useSession((state) => state.isDragging);
  const veil = useVeil();
  const hidesTitles = useHidesTitles();
  const isGoalReached = useUi((state) => state.isGoalReached);
  const colorOf = (result: Moment['result']) => (isGoalReached && result === 'broken' ? 'fine' : result);
  const titles = moments.map(({ title }, index) => (hidesTitles || (veil && index > current) ? '' : named(title)));
  const broken = moments.findIndex(({ result }) => result === 'broken');
  const last = moments.length - 1;
  const places = moments.map(({ at }) => xOf(scale, at));
  const dots = thinOut(places, [veil ? -1 : broken, last], current);
  const tabStop = current < 0 ? Math.min(...dots) : current;
  const handlers = useScrubbing(scale, span);
  return (
    <div className={styles.rail} data-outdated={isDragging} {...handlers}>
      {children}
      <ol className={styles.moments} aria-label={strings.moments}>
        {moments.map(({ at, result }, index) => {
          // A dot that is still to come would hint at the result.
          if (veil === 'result' && index > current && index < last) return null;
          const x = places[index] ?? 0;
          if (!dots.has(index))
            return <li key={`at ${at}`} className={styles.tick} style={{ left: x }} aria-hidden="true" />;
          const title = titles[index];
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: with the index, a dot keeps the focus after an edit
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
                <span className={styles.dot} />
              </button>
            </li>
          );
        })}
      </ol>
    </div>
  );
}

/**
 * Whether to hide the moments' titles. A title could give away the answer to the open question, or to a later question
 * about a process that is still hidden.
 */
export function useHidesTitles(): boolean {
  const veil = useVeil();
  return useUi((state) => state.hidesNotes || (forbidsLookingAhead(veil) && state.shownOnly !== undefined));
}

/** A drag keeps the scale that it began with: in a long run, other moments appear as the playhead moves. */
function useScrubbing(scale: TimeScale, { from, to }: TimeSpan) {
  const seek = (startScale: TimeScale, event: PointerEvent) =>
    stopAt(Math.min(Math.max(timeAt(startScale, pointIn(event.currentTarget, event).x), from), to));
  return useDrag<TimeScale>({
    slack: 'x',
    captures: 'move',
    grab: () => scale,
    onMove: (startScale, _by, event) => seek(startScale, event),
    onDrop: (startScale, moved, event) => {
      if (!moved && event.target instanceof Element && event.target.closest('button') === null) seek(startScale, event);
    },
  }).handlers;
}

function stopAt(at: TrueTime): void {
  session.pause(at);
}
