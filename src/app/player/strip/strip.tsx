/**
 * The strip below every view: the playback controls and, on one time axis, a ruler, the moments, the leaders, the
 * faults and the requests.
 */

import { type ComponentType, type ReactNode, useMemo, useRef } from 'react';
import * as strings from '#strings/workbench.ts';
import { xOf } from '../../../draw/timeline/axes/scale.ts';
import { currentChapter } from '../../../store/chapter.ts';
import { plannedRun } from '../../../store/live.ts';
import { isStopped } from '../../../store/session/state.ts';
import { useMotion } from '../../../views/ui/motion.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { ComputeProgress } from '../../base/controls/compute-progress.tsx';
import {
  playhead,
  session,
  useIsHeld,
  useSession,
  useSimulation,
  useWithPlayhead,
} from '../../document/session/session.ts';
import { MomentRail } from './moment-rail.tsx';
import type { RailLayersProps } from './rail-layers.tsx';
import styles from './strip.module.css';
import type { StripFaultsProps } from './strip-faults.tsx';
import { expectedMoments, stripScale } from './strip-scale.ts';
import { Transport, type TransportProps } from './transport.tsx';

export interface StripProps extends TransportProps {
  /** Reserves space for a fault track that may appear after an edit. */
  readonly expectsFaults?: boolean | undefined;
}

interface PlacedStripProps extends StripProps {
  /** `Layers` and `Faults` are passed in, so that they can be lazy-loaded and stay out of the initial bundle. */
  readonly Layers: ComponentType<RailLayersProps>;
  readonly Faults: ComponentType<StripFaultsProps> | undefined;
  /** One row without the tracks, for a slide. */
  readonly isBrief: boolean;
  /** Shown in the fault track while there are no faults. */
  readonly hint: ReactNode;
}

export function Strip(props: PlacedStripProps) {
  const { span, expectsFaults = false, Layers, hint, isBrief } = props;
  // The number of events, once the run and its moments are computed.
  const events = useWithPlayhead((state) =>
    plannedRun(state).status !== 'running' && currentChapter(state) !== undefined
      ? plannedRun(state).trace.length
      : undefined,
  );
  // No fault track during play by hand, where the moves are listed separately.
  const Faults = useIsHeld() || isBrief ? undefined : props.Faults;
  return (
    <>
      <Progress />
      <section
        className={styles.strip}
        aria-label={strings.playback}
        data-events={events}
        data-brief={isBrief}
        data-track-room={props.Faults !== undefined || expectsFaults}
      >
        <Transport {...props} />
        <Axis {...{ span, Faults, Layers, hint }} />
      </section>
    </>
  );
}

function Axis({ span, Faults, Layers, hint }: Pick<PlacedStripProps, 'span' | 'Faults' | 'Layers' | 'hint'>) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const chapter = useSession((state) => state.chapter);
  const duration = useSession((state) => state.simulation.scenario.duration);
  const plannedEnd = useSession((state) => plannedRun(state).scenario.duration);
  // Until the moments are computed, the axis is laid out for the likely ones: the run's start, its end and its faults.
  const faultLines = useSession(({ chapter, simulation }) => (chapter ? undefined : simulation.scenario.faults));
  const { from, to } = span ?? { from: 0, to: duration };
  const moments = useMemo(() => chapter?.moments.filter(({ at }) => at >= from && at <= to) ?? [], [chapter, from, to]);
  const scale = useMemo(() => {
    const times = faultLines ? expectedMoments(faultLines, { from, to }) : moments.map(({ at }) => at);
    return stripScale(times, { from, to }, width, plannedEnd);
  }, [faultLines, moments, from, to, width, plannedEnd]);
  const needle = useMotion<HTMLDivElement>(playhead, (element, at) => {
    element.style.transform = `translateX(${Math.min(Math.max(xOf(scale, at), 0), scale.width)}px)`;
  });
  return (
    <div ref={box} className={styles.axis}>
      <MomentRail moments={moments} scale={scale} span={{ from, to }}>
        <Layers scale={scale} />
      </MomentRail>
      {Faults && <Faults scale={scale} hint={hint} />}
      <div ref={needle} className={styles.needle} />
    </div>
  );
}

function Progress() {
  const simulation = useSimulation();
  const old = useSession((state) => state.reference?.simulation);
  const isDragging = useSession((state) => state.isDragging);
  return (
    <ComputeProgress
      runs={isDragging ? [] : [simulation, old ?? simulation]}
      isStopped={useWithPlayhead(isStopped)}
      onStop={session.stopComputing}
      onContinue={session.resumeComputing}
    />
  );
}
