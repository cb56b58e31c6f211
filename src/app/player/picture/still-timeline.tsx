/** A read-only timeline. Hovering over an event shows its light cone. */

import { useMemo, useState } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { firstRolesOf } from '../../../draw/timeline/lanes/first-roles.ts';
import { captionerOf } from '../../../draw/timeline/messages/captions.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { findingsAt } from '../../../story/findings.ts';
import { chapterAt } from '../../../story/moments/moments.ts';
import type { Selection } from '../../../story/view/selection.ts';
import { Timeline } from '../../../views/timeline/timeline.tsx';
import type { TimelineProps } from '../../../views/timeline/timeline-props.ts';
import type { Folding } from '../../../views/timeline/use-excerpt.ts';
import { usePageTheme } from '../../document/session/ui.ts';

interface StillTimelineProps extends Partial<TimelineProps> {
  readonly simulation: Simulation;
  readonly cursor: TrueTime;
}

export function StillTimeline({ simulation, cursor, ...props }: StillTimelineProps) {
  const { trace, protocol, scenario, reached } = simulation;
  const { verdicts, matches } = props.veiled === true ? findingsAt(simulation, cursor) : simulation;
  const [hover, onHover] = useState<EventId>();
  const [selection, onSelect] = useState<Selection>();
  const say = useMemo(() => captionerOf(simulation), [simulation]);
  const theme = usePageTheme();
  return (
    <Timeline
      {...{ trace, protocol, scenario, reached, verdicts, matches, hover, onHover, selection, onSelect, say, theme }}
      window={undefined}
      {...props}
      frozen
      preparedFaults={scenario.faults}
      firstRoles={firstRolesOf(simulation)}
      cursor={Math.min(cursor, scenario.duration)}
    />
  );
}

/** Folds the routine of the chapter around `at`, for a run that is not the session's. */
export function useFolded(run: Simulation, at: TrueTime): Folding {
  const { last } = useTask([run, at], chapterAt, { finishFirst: ([running]) => running === run });
  const chapter = last?.inputs[0] === run ? last.value : undefined;
  return useMemo(() => ({ run, chapter, isHeld: false, glides: false }), [run, chapter]);
}
