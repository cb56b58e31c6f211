/** A history row for each change of leader, lease holder or chain. */

import { fromTrace } from '#say';
import * as strings from '#strings/run-history.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { EpochBand, Role } from '../../core/sim/protocol/presentation.ts';
import { handlerOf } from '../find-messages.ts';
import { leadingRole } from '../leading-role.ts';
import { processesIn } from '../moments/labels.ts';
import { type Fact, firstLine } from './row.ts';

export function leadFacts(run: Simulation): readonly Fact[] {
  const { band } = run.protocol;
  const role = band === false ? undefined : leadingRole(run.protocol);
  return band && 'step' in band ? announced(run, band) : role ? roleChanges(run, role) : [];
}

/** Skips duplicate and stale announcements: several processes may announce one epoch, and a slow one an old epoch. */
function announced(run: Simulation, { step, read }: Exclude<EpochBand, { readonly role: string }>): readonly Fact[] {
  const told = new Set<string>();
  let latest = -1;
  return run.trace.steps(step).flatMap((id) => {
    const { epoch, words } = read(run.trace.extra(id) as never); // the detail of the step that it is declared for
    const key = `${epoch} ${words}`;
    if (epoch < latest || told.has(key)) return [];
    told.add(key);
    latest = epoch;
    return leadFact(run, id, words === '' ? strings.noChain : strings.chainIs(words));
  });
}

/** A crash also ends a leadership, but gets no row here because the fault already has one. */
function roleChanges(run: Simulation, role: Role): readonly Fact[] {
  const { trace, protocol } = run;
  const leads = new Map<number, unknown>();
  const events = [...trace.steps('role'), ...eventsOfKind(trace, 'crash')].sort((a, b) => a - b);
  return events.flatMap((id) => {
    const lane = trace.lane(id);
    const event = trace.seen(id);
    const process = event.process ?? '';
    if (event.kind !== 'step' || event.detail.role !== role.id)
      return leads.delete(lane) && event.kind === 'step'
        ? leadFact(run, id, strings.isNoLonger(process, role.title))
        : [];
    if (isSame(leads.get(lane), event.detail)) return [];
    leads.set(lane, event.detail);
    return leadFact(
      run,
      id,
      firstLine(fromTrace(protocol.sentence(event) ?? '')) || strings.becomes(process, role.title),
    );
  });
}

function leadFact(run: Simulation, event: EventId, text: string): Fact {
  const { trace } = run;
  const at = trace.at(event);
  return {
    at,
    event,
    kind: 'lead',
    text,
    processes: processesIn(run, [trace.lanes[trace.lane(event)] ?? '', text]),
    stop: at,
    growth: () => ({}),
    tells: (one) =>
      trace.at(one) === at &&
      trace.lane(one) === trace.lane(event) &&
      handlerOf(trace, one) === handlerOf(trace, event),
  };
}
