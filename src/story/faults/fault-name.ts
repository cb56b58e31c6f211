/** Short names for faults, used in answers. Details such as a fault's condition are shown on its clip instead. */

import * as strings from '#strings/answer.ts';
import * as titles from '#strings/moments.ts';
import { present } from '../../core/base/assert.ts';
import { lengthText } from '../../core/base/words.ts';
import type { Fault, Request } from '../../core/model/scenario.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import { requestText } from '../../core/model/trace/operation-text.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { without } from '../../core/sim/staging/lines.ts';
import { hasBegun, hitsAllOfKind } from '../../core/sim/staging/written.ts';
import { withNames } from '../names.ts';
import { isAction } from '../origin.ts';
import { labelOfMessage, timerWords } from '../path/message-words.ts';
import { faultLabels } from './fault-label.ts';

/** The maximum number of faults or processes that are listed by name. */
const MAX_NAMED = 3;

/** What was compared: `S3 crashes`, or `5 faults together`. */
export function nameOfFaults(run: Simulation, faults: readonly number[]): string {
  if (faults.length > MAX_NAMED) return strings.together(faults.length);
  return faults
    .map((index) => nameOfFault(run, present(run.scenario.faults[index], 'fault')))
    .join(strings.betweenChanges);
}

export function nameOfFault(run: Simulation, fault: Fault): string {
  const label = faultLabels(run.protocol, run.scenario);
  if (!hasBegun(fault) || isAction(run, fault)) return label(fault);
  const name = ownName(run, fault);
  if (name !== undefined) return withNames(run, name);
  return label(fault.staged ? { ...fault, staged: without(fault.staged, 'condition') } : fault);
}

/** `C1 writes x=3 via S1`, with process ids. */
export function nameOfRequest(request: Request): string {
  const { client, op, key, value, args, via } = request;
  const words =
    args === undefined && op === 'read'
      ? strings.reads(client, key)
      : args === undefined && op === 'write'
        ? strings.writes(client, value === undefined ? key : requestText(request))
        : strings.sendsRequest(client, requestText(request));
  return via === undefined ? words : strings.throughServer(words, via);
}

/** A special short name for the fault, or undefined if the label on its clip is good enough. */
function ownName(run: Simulation, fault: Fault): string | undefined {
  if (fault.kind === 'partition') {
    const [smaller = [], , third] = fault.groups.toSorted((a, b) => a.length - b.length);
    return third || smaller.length > MAX_NAMED ? titles.partition : strings.areSplitOff(smaller, smaller.length);
  }
  if (fault.kind === 'crash') return titles.crashes(fault.process);
  if (fault.kind === 'trigger') return strings.firesEarly(timerWords(run, fault.timer), fault.process);
  const send = 'message' in fault && !hitsAllOfKind(fault) ? findSend(run.trace, fault.message) : undefined;
  if (send === undefined) return undefined;
  const message = String(labelOfMessage(run, send));
  if (fault.kind === 'delay') return strings.isLate(message, lengthText(fault.by));
  return fault.kind === 'duplicate' ? strings.isDuplicated(message) : strings.isDropped(message);
}
