/** The short names by which an answer calls faults. A fault's clip has the rest, such as its condition. */

import * as strings from '#strings/answer.ts';
import * as titles from '#strings/moments.ts';
import { present } from '../../core/base/assert.ts';
import { lengthText } from '../../core/base/words.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { without } from '../../core/sim/staging/lines.ts';
import { hasBegun, hitsMany } from '../../core/sim/staging/written.ts';
import { withNames } from '../names.ts';
import { isAction } from '../origin.ts';
import { messageOf, timerWords } from '../path/message-words.ts';
import { faultLabels } from './fault-label.ts';

/** What was compared: `S3 crashes`, or `3 faults together`. */
export function nameOfFaults(run: Simulation, faults: readonly number[]): string {
  return faults.length > 1 ? strings.together(faults.length) : shortName(run, firstOf(run, faults));
}

/** The start of a fault's line: `S3 crashes (2–3.5 s)`. */
export function datedName(run: Simulation, faults: readonly number[]): string {
  const fault = firstOf(run, faults);
  const name = faults.length > 1 ? strings.andMore(shortName(run, fault), faults.length - 1) : shortName(run, fault);
  // A fault on a message acts when that is sent, whatever time its line has.
  const begin = eventsOfKind(run.trace, 'fault').find((id) => run.trace.subject(id) === faults[0]);
  if (begin === undefined) return name;
  const times = [run.trace.at(begin), endOf(fault)].flatMap((at) =>
    at === undefined ? [] : Math.round(at / 1000) / 1000,
  );
  return strings.dated(name, times.join('–'));
}

function shortName(run: Simulation, fault: Fault): string {
  const label = faultLabels(run.protocol, run.scenario);
  if (!hasBegun(fault) || isAction(run, fault)) return label(fault);
  const name = ownName(run, fault);
  if (name !== undefined) return withNames(run, name);
  return label(fault.staged ? { ...fault, staged: without(fault.staged, 'condition') } : fault);
}

/** undefined: the words on the fault's clip will do. */
function ownName(run: Simulation, fault: Fault): string | undefined {
  if (fault.kind === 'partition') return titles.partition;
  if (fault.kind === 'crash') return titles.crashes(fault.process);
  if (fault.kind === 'trigger') return strings.firesEarly(timerWords(run, fault.timer), fault.process);
  const send = 'message' in fault && !hitsMany(fault) ? findSend(run.trace, fault.message) : undefined;
  if (send === undefined) return undefined;
  const message = messageOf(run, send);
  if (fault.kind === 'delay') return strings.isLate(message, lengthText(fault.by));
  return fault.kind === 'duplicate' ? strings.isDuplicated(message) : strings.isDropped(message);
}

function firstOf({ scenario }: Simulation, [index = -1]: readonly number[]): Fault {
  return present(scenario.faults[index], 'fault');
}
