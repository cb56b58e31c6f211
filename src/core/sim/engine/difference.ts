/** Finds the earliest time at which an edit can affect a run. `amend` keeps everything before it. */

import { isSame } from '../../base/is-same.ts';
import type { Scenario, TrueTime } from '../../model/scenario.ts';
import { findSend } from '../../model/trace/find-send.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Line, messagesIn, timesOf } from '../staging/lines.ts';
import { hitsAllOfKind, isSameLine, writtenOf } from '../staging/written.ts';
import { aimedAt } from './script.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** The run before the edit, as far as it is computed. */
export interface KnownRun {
  readonly scenario: Scenario;
  readonly trace: Trace;
  readonly reached: TrueTime;
  readonly verdicts: readonly { readonly message: string }[];
}

/** Both runs are identical before this true time. Infinity if the edit cannot affect the run. */
export function firstDifference(known: KnownRun, edited: Scenario): TrueTime {
  const { scenario } = known;
  if (!sameGlobalFields(scenario, edited) || hasStaleLineNumbers(known, edited)) return 0;
  const faults = firstChange(scenario.faults, edited.faults, known);
  const workload = firstChange(scenario.workload, edited.workload, known);
  const duration = scenario.duration === edited.duration ? NEVER : Math.min(scenario.duration, edited.duration);
  // The further hits of a fault on a kind of message are numbered after the last fault.
  const renumbered = scenario.faults.length === edited.faults.length ? [] : scenario.faults.filter(hitsAllOfKind);
  return Math.min(faults, workload, duration, ...renumbered.map(({ at }) => at));
}

/** Whether the code has moved to another line while a verdict quotes a line number. */
function hasStaleLineNumbers({ scenario, verdicts }: KnownRun, edited: Scenario): boolean {
  return scenario.code?.line !== edited.code?.line && verdicts.some(({ message }) => /\bline \d/.test(message));
}

/** Changing any of these fields affects the run from time 0. */
const GLOBAL_FIELDS = [
  'protocol',
  'processes',
  'clients',
  'seed',
  'network',
  'model',
  'options',
  'processOptions',
  'initial',
  'flaws',
  'rules',
  'goal',
] as const;

export function sameGlobalFields(a: Scenario, b: Scenario): boolean {
  return GLOBAL_FIELDS.every((field) => isSame(a[field], b[field]));
}

/** The earliest effect of any changed item. Compares by position, because events refer to faults by index. */
function firstChange(before: readonly Line[], now: readonly Line[], known: KnownRun): TrueTime {
  if (before === now) return NEVER;
  let first = NEVER;
  for (let index = 0; index < Math.max(before.length, now.length); index += 1) {
    const [a, b] = [before[index], now[index]];
    if (isSameLine(a, b)) continue;
    for (const item of [a, b]) if (item !== undefined) first = Math.min(first, effectAt(item, known));
  }
  return first;
}

/** A fault on a message takes effect when that message is sent. A new condition must be watched from the start. */
function effectAt(one: Line, { trace, reached, scenario }: KnownRun): TrueTime {
  const { line, condition } = writtenOf(one);
  const notYet = Math.min(reached + 1, scenario.duration);
  if (condition !== undefined) {
    const watched = [...scenario.faults, ...scenario.workload].filter(({ staged }) => staged?.condition === condition);
    return watched.length === 0 ? 0 : Math.min(...watched.map(({ staged }) => staged?.met?.at ?? notYet));
  }
  const address = 'kind' in line && messagesIn(line) === undefined ? aimedAt(line) : undefined;
  if (address === undefined) return Math.max(timesOf(line)[0] - Number('afterEvent' in line), 0);
  const sent = findSend(trace, address);
  return sent === undefined ? notYet : trace.at(sent);
}
