/** The strip's layers around the moments: the ruler, the span that the timeline shows, and the track of leaders. */

import { memo, useMemo } from 'react';
import * as strings from '#strings/workbench.ts';
import { hueOf } from '../../../draw/colors.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { type TimeScale, xOf } from '../../../draw/timeline/axes/scale.ts';
import { hasBand, type Stretch, stretchesIn } from '../../../draw/timeline/lanes/epochs.ts';
import { firstRolesOf } from '../../../draw/timeline/lanes/first-roles.ts';
import { grownSpans, type KnownSpans } from '../../../draw/timeline/lanes/lane-spans.ts';
import { isPastEnd, plannedRun } from '../../../store/live.ts';
import { leadingRole } from '../../../story/leading-role.ts';
import { namedRun } from '../../../story/names.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { shownWindow } from '../../../story/view/view.ts';
import { classes } from '../../../views/ui/classes.ts';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useVeil } from '../../document/session/veil.ts';
import { useHidesTitles } from './moment-rail.tsx';
import { rulerOf } from './ruler.ts';
import styles from './strip.module.css';

export interface RailLayersProps {
  readonly scale: TimeScale;
}

/** As in the style sheet. */
const NAME_FONT = { ...FONTS.strong, size: 13 } as const;
/** The padding around a leader's name, px. */
const NAME_PADDING = 12;

export function RailLayers({ scale }: RailLayersProps) {
  const hasTimeline = useUi((state) => state.shownPane !== 'stage');
  const protocol = useSession((state) => state.simulation.protocol);
  const hasLeaders = !useHidesTitles() && hasBand(protocol);
  return (
    <>
      <Ruler scale={scale} />
      {hasTimeline && <TimelineWindow scale={scale} />}
      {hasLeaders && (
        <div className={classes(styles.track, styles.leaders)}>
          <b>{leadingRole(protocol)?.title ?? strings.epochs}</b>
          <Leaders scale={scale} />
        </div>
      )}
    </>
  );
}

/** The ticks are evenly spaced in time, so they are denser where the axis compresses time. */
const Ruler = memo(function Ruler({ scale }: RailLayersProps) {
  const { marks, labels } = rulerOf(scale);
  return (
    <div className={styles.ruler} aria-hidden="true">
      <svg className={styles.marks} aria-hidden="true">
        <path d={marks.map((x) => `M${x} 14v3`).join('')} />
      </svg>
      {labels.map(({ x, text }) => (
        <span key={x} style={{ left: x - 0.5 }}>
          {text}
        </span>
      ))}
    </div>
  );
});

function TimelineWindow({ scale }: RailLayersProps) {
  const from = useSession((state) => shownWindow(state).from);
  const to = useSession((state) => shownWindow(state).to);
  return <div className={styles.window} style={boxOf(scale, { from, to })} data-testid="window" />;
}

function Leaders({ scale }: RailLayersProps) {
  const run = useSimulation();
  const { trace, protocol, scenario, reached } = run;
  const first = firstRolesOf(run);
  const { spans } = useGrown((before?: KnownSpans) => grownSpans(trace, first, before));
  const stretches = useMemo(() => {
    const named = namedRun(protocol, trace.lanes, scenario);
    return stretchesIn({ trace, protocol, spans, named }, { from: 0, to: reached });
  }, [trace, protocol, scenario, spans, reached]);
  const isVeiled = useVeil() !== undefined;
  const plannedEnd = useSession((state) => plannedRun(state).scenario.duration);
  const cursor = useCursor(isVeiled || isPastEnd(run));
  const until = Math.min(reached, isVeiled ? cursor : isPastEnd(run) ? Math.max(cursor, plannedEnd) : plannedEnd);
  return stretches.map((stretch) => {
    const { left, width } = boxOf(scale, { from: stretch.from, to: Math.min(stretch.to, until) });
    if (width < 1) return null;
    const hue = hueOfStretch(stretch);
    const words = stretch.wordings.find((one) => textWidth(one, NAME_FONT) <= width - NAME_PADDING);
    return (
      <div
        key={stretch.from}
        className={styles.leader}
        style={{ left, width, color: hue && `var(--${hue})` }}
        title={stretch.wordings[0]}
        data-testid={hue && 'leader'}
      >
        {words && <span>{words}</span>}
      </div>
    );
  });
}

/** A stretch with two leaders is not red, because a protocol may allow that. undefined: there is no leader. */
function hueOfStretch({ kind, epoch }: Stretch): string | undefined {
  if (kind !== 'led') return kind === 'contested' ? 'role-seeking' : undefined;
  return epoch === undefined ? 'role-leading' : hueOf(epoch);
}

function boxOf(scale: TimeScale, { from, to }: TimeSpan): { readonly left: number; readonly width: number } {
  const place = (at: number) => xOf(scale, Math.min(Math.max(at, scale.window.from), scale.window.to));
  return { left: place(from), width: Math.max(place(to) - place(from), 0) };
}
