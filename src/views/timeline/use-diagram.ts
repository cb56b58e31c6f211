/** The state that the timeline's layers share. */

import { useLayoutEffect, useMemo, useRef } from 'react';
import { followScan } from '../../core/model/trace/scan.ts';
import { type Tick, ticksOf } from '../../draw/timeline/axes/axis-ticks.ts';
import type { TimeScale } from '../../draw/timeline/axes/scale.ts';
import { shownClock } from '../../draw/timeline/causality/stamps.ts';
import { grownSpans, type KnownSpans } from '../../draw/timeline/lanes/lane-spans.ts';
import { callsOf, type KnownCalls } from '../../draw/timeline/lanes/operations.ts';
import type { Periods } from '../../draw/timeline/lanes/periods.ts';
import { tonesOf } from '../../draw/timeline/tones.ts';
import { timeLeft } from '../../scheduling/scheduler.ts';
import { useTask } from '../../scheduling/use-task.ts';
import { namedRun } from '../../story/names.ts';
import { promptTitles } from '../../story/prompt-titles.ts';
import { changeView } from '../../story/view/spacing.ts';
import { pan } from '../../story/view/time-span.ts';
import type { Intents } from '../intents.ts';
import { useGrown } from '../ui/use-grown.ts';
import { useSize } from '../ui/use-size.ts';
import { useStable } from '../ui/use-stable.ts';
import { useLineIntents } from './fault-track/use-line-intents.ts';
import { useGestures } from './gestures/gestures.ts';
import { useDrawing } from './gestures/use-drawing.ts';
import { useStampAt } from './gestures/use-stamp-at.ts';
import { useTargets } from './gestures/use-targets.ts';
import type { TimelineProps } from './timeline-props.ts';
import { useGeometry, usePressed } from './use-geometry.ts';
import { useSlide } from './use-slide.ts';
import { veiledAfter } from './veil.tsx';

export type Diagram = ReturnType<typeof useDiagram>;

export function useDiagram(props: TimelineProps) {
  const { trace, scenario, protocol, segments = false } = props;
  const { processes } = scenario;
  const root = useRef<HTMLElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const laneArea = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const clock = shownClock(protocol, props.clocks);
  const geometry = useGeometry(props, size, clock, usePressed(root));
  const { rows, scale, excerpt, axis, duration } = geometry;
  const { window, spacing } = scale;
  useSlide(root, scale, props.folding?.glides === true && props.window === undefined && !props.other);
  const tones = useMemo(() => tonesOf(protocol), [protocol]);
  const promptTitle = useMemo(
    () => promptTitles(protocol, { processes, clients: [], names: scenario.names ?? {} }),
    [protocol, processes, scenario.names],
  );
  const { spans } = useGrown((before?: KnownSpans) => grownSpans(trace, props.firstRoles, before));
  const calls = useGrown((before?: KnownCalls) => callsOf(trace, before));
  const ticks = useTicks(protocol, geometry);
  const intents = useIntents(props);
  const lineIntents = useLineIntents(intents, scenario.faults.length, undefined);
  const until = props.veiled ? veiledAfter(props.cursor ?? 0) : Infinity;
  const reached = Math.min(props.reached, until);
  const lit = shownSpotlight(props);
  const laidOut = { ...props, excerpt, rows, scale, laneArea };
  const [drawn, drawing] = useDrawing(laidOut);
  const stampAt = useStampAt({ ...laidOut, lit, reached, clock });
  const pairs = props.comparesOnPress === true && clock !== undefined;
  const targets = useTargets({ ...laidOut, pairs, until, stampAt, body, segments, intents });
  const { onWindow } = intents;
  const { onPan, passOn } = useStable({
    onPan: (share: number) =>
      onWindow(changeView(spacing, window, duration, (span, length) => pan(span, share, length))),
    passOn: targets.tapIfHit,
  });
  const editing = useMemo(
    () => (props.editsFaults ? { duration: scenario.duration, intents: lineIntents, onPan, passOn } : undefined),
    [props.editsFaults, scenario.duration, lineIntents, onPan, passOn],
  );
  const { onAxis } = props;
  useLayoutEffect(() => {
    onAxis?.(axis);
    return () => onAxis?.(undefined);
  }, [onAxis, axis]);
  const ready = size !== undefined;

  const gestures = useGestures({ root, laneArea, body, scale, window, duration, ready, onWindow, ...targets, drawing });

  return {
    ...geometry,
    periods: usePeriods(props),
    ...{ root, body, laneArea, ready, until, lit },
    tones,
    promptTitle,
    spans,
    calls,
    ticks,
    intents,
    editing,
    drawn,
    gestures,
    clock,
  };
}

/**
 * The spotlight to draw. There is none if the user has selected an event, or has stepped to one other than the
 * moment's.
 */
function shownSpotlight({
  spotlight,
  selection,
  steppedTo = spotlight?.moment.event,
}: TimelineProps): TimelineProps['spotlight'] {
  return selection?.kind === 'event' || steppedTo !== spotlight?.moment.event ? undefined : spotlight;
}

/** Fills in no-ops for the callbacks that a read-only timeline omits. */
function useIntents(given: Partial<Intents>): Intents {
  return useStable<Intents>({
    onSelect: given.onSelect ?? ignore,
    onOpen: given.onOpen ?? ignore,
    onHover: given.onHover ?? ignore,
    onSeek: given.onSeek ?? ignore,
    onWindow: given.onWindow ?? ignore,
    onChangeFault: given.onChangeFault ?? ignore,
    onRemoveFault: given.onRemoveFault ?? ignore,
    onMoveGst: given.onMoveGst ?? ignore,
  });
}

function ignore(): void {}

/** The times of at most this many faults, the last ones, get priority as labels on the axis. */
const MAX_FAULT_TICKS = 40;

function useTicks(
  { logicalClock }: TimelineProps['protocol'],
  { scale, duration, axis, excerpt, faults }: ReturnType<typeof useGeometry>,
) {
  const hasTimes = logicalClock === undefined || scale.spacing === undefined;
  // Recompute the ticks only when the scale or the duration changes, so that they do not move during a drag.
  return useGrown(
    (before?: { readonly scale: TimeScale; readonly duration: number; readonly ticks: readonly Tick[] }) => {
      if (before?.scale === scale && before.duration === duration) return before;
      const landmarks = excerpt ? [...excerpt.moments, ...faults.slice(-MAX_FAULT_TICKS)].map(({ at }) => at) : [];
      const ends = axis?.folds.flatMap(({ from, to }) => [to, from]) ?? [];
      return { scale, duration, ticks: hasTimes ? ticksOf(scale, duration, [...landmarks, ...ends]) : [] };
    },
  ).ticks;
}

function usePeriods({ trace, protocol, scenario }: TimelineProps): Periods | undefined {
  const follow = useMemo(() => {
    const { periods } = protocol;
    return periods && followScan(() => periods(scenario));
  }, [protocol, scenario]);
  return useTask(follow && [follow, trace], function* (follow) {
    while (follow(trace, trace.length, () => timeLeft() > 0).isBehind) yield;
    return {
      all: follow(trace, trace.length, () => false).result,
      named: namedRun(protocol, trace.lanes, scenario),
    };
  }).last?.value;
}
