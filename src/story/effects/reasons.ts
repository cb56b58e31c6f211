/** Why a fault does no damage, where the protocol or the kernel knows. */

import * as strings from '#strings/effects.ts';
import { present } from '../../core/base/assert.ts';
import { joined } from '../../core/base/words.ts';
import { tellObstacles, withStatus } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Fault } from '../../core/sim/scenario.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { endsOf, fateOf, hasArrived } from '../find-messages.ts';
import { isLostTo } from '../moments/fault-marks.ts';
import type { EffectKind } from './effect.ts';

/** The fault must have been applied, unless its effect is unknown. */
export function reasonFor(run: Simulation, index: number, kind: EffectKind): string | undefined {
  if (kind !== 'none' && kind !== 'absorbed') return undefined;
  const { scenario, protocol, trace } = run;
  const fault = present(scenario.faults[index], 'fault');
  const begin = present(
    eventsOfKind(trace, 'fault').find((id) => trace.subject(id) === index),
    'fault event',
  );
  if (trace.at(begin) === run.reached) return strings.atTheEnd;
  if (fault.kind === 'crash' && !eventsOfKind(trace, 'crash').some((id) => trace.cause(id) === begin))
    return kind === 'none' ? strings.isDownAlready(fault.process) : undefined;
  // A process that was stopped already would have drawn the protocol's reaction without this fault.
  const before = passingWorld(run, Math.max(trace.at(begin) - 1, 0));
  const wasStopped =
    fault.at > 0 &&
    ['crash', 'pause', 'isolate'].includes(fault.kind) &&
    'process' in fault &&
    withStatus(before, 'up', [fault.process]).length === 0;
  const own = wasStopped ? undefined : protocol.whyHarmless?.(fault, kind, passingWorld(run, trace.at(begin)), run);
  if (own !== undefined || kind !== 'none') return own;
  return eventsOfKind(trace, 'lost').some(isLostTo(trace, fault)) ? strings.noTraffic : ofNothing(run, fault, begin);
}

function ofNothing(run: Simulation, fault: Fault, begin: EventId): string | undefined {
  switch (fault.kind) {
    case 'skew':
      return strings.timersIgnoreJumps;
    case 'drift':
      return (
        tellObstacles(passingWorld(run, fault.at), undefined, [fault.process]) || strings.noTimerFires(fault.process)
      );
    case 'cut':
    case 'partition':
    case 'isolate':
      return strings.noTraffic;
    case 'crash':
    case 'pause':
      return strings.wouldBeIdle(fault.process);
    case 'drop':
    case 'delay':
    case 'duplicate':
      return hasArrived(run.trace, run.trace.cause(begin)) ? undefined : tellNoArrival(run, run.trace.cause(begin));
    default:
      return undefined;
  }
}

function tellNoArrival(run: Simulation, send: EventId): string {
  const { from, to } = endsOf(run.trace, send);
  const fate = fateOf(run.trace, send);
  return joined([
    strings.doesNotArrive,
    fate !== undefined && tellObstacles(passingWorld(run, run.trace.at(fate)), from, [to]),
  ]);
}
