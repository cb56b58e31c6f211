/** The other ways to store a fault. Each leaves this run as it is, and differs under another seed or delay. */
import * as strings from '#strings/staging.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { timeText } from '../../../core/base/words.ts';
import type { Fault, Scenario, Written } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { aimedAt } from '../../../core/sim/engine/script.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { endingOf, messagesIn, processesIn, startingAt, without } from '../../../core/sim/staging/lines.ts';
import {
  hasBegun,
  hitsAllOfKind,
  isUnresolved,
  toUnresolvedLine,
  withoutIt,
  writtenOf,
} from '../../../core/sim/staging/written.ts';
import { canFollow, eventFor, type Following, rolesFor } from '../../../store/stage-edit.ts';
import { eventWords } from '../../../story/faults/staged-label.ts';
import { withNames } from '../../../story/names.ts';
import { seen } from '../../../story/staging/event-traits.ts';

export interface Wording {
  readonly title: string;
  readonly fault: Fault;
}

/** The plain fields of a fault that has begun, with its kind of message and the condition that ends it. */
export function withFixedProcesses(fault: Fault, cast: Scenario): Fault {
  if (fault.staged === undefined || !hasBegun(fault)) return fault;
  const { line } = writtenOf(fault);
  const ends = endingOf(line);
  const { places = [] } = fault.staged.messages ?? {};
  const message = messagesIn(line)?.replace(/\b(on|to|from) \w+(?:, ?\w+)*/g, (written, place: string) => {
    const among = places.find((one) => one.place === place)?.among;
    return among ? `${place} ${among.join(',')}` : written;
  });
  const plain = without(fault, 'staged');
  const named = { ...(ends ? { ...without(plain, 'until'), ends } : plain), ...(message && { message }) };
  return toUnresolvedLine({ line: named }, cast);
}

/** The ways to tie a fault to a role or an event. A wording is made only when it is chosen, since that takes trial runs. */
export function followingWordings(run: Simulation, index: number): readonly { title: string; following: Following }[] {
  const fault = run.scenario.faults[index];
  if (fault === undefined || !canFollow(run, fault)) return [];
  const roles = rolesFor(run, fault);
  const event = eventFor(run, fault);
  const roleTitle = roles.length === 1 ? strings.followTheRole(String(roles)) : strings.followTheRoles;
  const eventTitle = (id: EventId) =>
    aimedAt(fault) ? strings.followTheKind(run.trace.word(id)) : strings.followTheEvent(eventTitleOf(run, id));
  return [
    ...(roles.length > 0 ? [{ title: roleTitle, following: { roles: true } }] : []),
    ...(event === undefined ? [] : [{ title: eventTitle(event), following: { event } }]),
  ];
}

function eventTitleOf(run: Simulation, event: EventId): string {
  const { trace, protocol } = run;
  const said = { kind: trace.kind(event), ...seen(trace, event) };
  const words = eventWords({ said }, trace.lanes[trace.lane(event)] ?? '', protocol);
  return withNames(run, words ?? `${said.on ?? ''} ${said.kind}`.trim());
}

export function fixedWordings(run: Simulation, fault: Fault): readonly Wording[] {
  if (fault.staged === undefined || isUnresolved(fault)) return [];
  const { line, condition } = writtenOf(fault);
  const plain = without(fault, 'staged');
  const wording = (title: string, written: Written<Fault>) => ({
    title: withNames(run, title),
    fault: toUnresolvedLine(written, run.scenario),
  });
  if (aimedAt(fault) !== undefined && !hitsAllOfKind(fault))
    return [wording(strings.fixTheMessage, { line: without(plain, 'until') })];
  const { afterEvent } = fault;
  const timed = {
    ...withoutIt(startingAt(line, fault.at), fault.staged.met),
    ...(afterEvent !== undefined && { afterEvent }),
  };
  const ends = endingOf(line);
  const begun = startingAt(condition ? without(plain, 'afterEvent') : plain, line.at);
  const named = ends ? { ...without(begun, 'until'), ends } : begun;
  const names = processesIn(plain);
  return [
    ...(condition ? [wording(strings.fixTheTime(timeText(fault.at)), { line: timed })] : []),
    ...(isSame(processesIn(line), names)
      ? []
      : [
          wording(names.length > 1 ? strings.fixTheProcesses : strings.fixTheProcess(String(names)), {
            line: named,
            condition,
          }),
        ]),
  ];
}
