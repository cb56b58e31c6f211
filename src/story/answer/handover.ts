/** Finds the change of leader that an edit brings about. */

import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { leadingRole } from '../leading-role.ts';
import type { EventMoment, News } from './new-moments.ts';

export interface Handover {
  /** The first new leader or epoch. */
  readonly start: EventMoment;
  /** The old leader gives up its role before that. */
  readonly end: EventMoment | undefined;
}

export function handoverIn({ trace, protocol }: Simulation, { all, fresh }: News): Handover | undefined {
  const { band } = protocol;
  const toldAt = (among: readonly EventMoment[], id: EventId | undefined) =>
    among.find(({ at }) => id !== undefined && at === trace.at(id));
  const roles = trace.steps('role');
  const leads = (id: EventId) => Object(trace.extra(id)).role === leadingRole(protocol)?.id;
  const starts = band && 'step' in band ? trace.steps(band.step) : roles.filter(leads);
  const index = starts.findIndex((id, place) => place > 0 && toldAt(fresh, id));
  const start = toldAt(fresh, starts[index]);
  const former = starts[index - 1];
  if (start === undefined || former === undefined) return undefined;
  const isEnd = (id: EventId) => id > former && trace.lane(id) === trace.lane(former) && !leads(id);
  const end = leads(former) ? toldAt(all, roles.find(isEnd)) : undefined;
  return { start, end: end && end.at < start.at ? end : undefined };
}
