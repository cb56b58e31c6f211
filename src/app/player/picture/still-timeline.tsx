/** A read-only timeline. Hovering over an event shows its light cone. */

import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import { firstRolesOf } from '../../../draw/timeline/first-roles.ts';
import { findingsAt } from '../../../story/findings.ts';
import { Timeline } from '../../../views/timeline/timeline.tsx';
import type { TimelineProps } from '../../../views/timeline/timeline-props.ts';

type RunProps = 'trace' | 'firstRoles' | 'protocol' | 'scenario' | 'reached' | 'verdicts' | 'matches';
type EditingProps = 'frozen' | 'onOpen' | 'onChangeFault' | 'onRemoveFault' | 'onAddFaultAt' | 'onMoveGst';

interface StillTimelineProps extends Omit<TimelineProps, RunProps | EditingProps> {
  readonly simulation: Simulation;
  readonly cursor: TrueTime;
}

export function StillTimeline({ simulation, cursor, ...props }: StillTimelineProps) {
  const { trace, protocol, scenario, reached } = simulation;
  const { verdicts, matches } = props.veiled === true ? findingsAt(simulation, cursor) : simulation;
  return (
    <Timeline
      {...{ trace, protocol, scenario, reached, verdicts, matches }}
      {...props}
      frozen
      firstRoles={firstRolesOf(simulation)}
      cursor={Math.min(cursor, scenario.duration)}
      onOpen={noop}
      onChangeFault={noop}
      onRemoveFault={noop}
      onAddFaultAt={scenario.faults.length === 0 ? undefined : noop}
      onMoveGst={noop}
    />
  );
}

function noop(): void {}
