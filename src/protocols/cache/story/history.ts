/** What has happened to a key, for sentences and figures. */

import { wipedAt } from '../../common/past-events.ts';
import type { EventId, Occasion, RunSoFar, Scenario, Trace } from '../../toolkit.ts';
import { DATABASE } from '../algorithm/cast.ts';
import { lastStep, messageAt, shown, stepAt, type steps, stepsIn, type Value } from '../algorithm/messages.ts';

/** These keep the cost of a sentence from growing with the run. */
const RECENT = 100;
const FIRST_REQUESTS = 50;

export function recentSteps<Name extends keyof typeof steps>(name: Name, key: string, trace: Trace) {
  return stepsIn(name, trace, { latest: RECENT }).filter(({ detail }) => detail.key === key);
}

/** A value for a sentence, with its key if the run has several. */
export function itemText(key: string, value: Value, { workload }: Scenario): string {
  const hasOtherKeys = workload.slice(0, FIRST_REQUESTS).some((request) => request.key !== key);
  return hasOtherKeys ? `${shown(key)} = ${shown(value)}` : shown(value);
}

/** The send event of the message that caused a step. */
export function sendBehind(step: EventId, trace: Trace): EventId {
  return trace.cause(trace.cause(step));
}

/** The database's value, if a write or wipe shows that it is not `value`. */
export function newerValue(key: string, value: Value, { scenario, past }: Occasion): Value | undefined {
  const commit = lastStep('commit', past, ({ detail }) => detail.key === key);
  const actual = wipedAt({ scenario, trace: past }, DATABASE) > (commit?.at ?? 0) ? null : commit?.detail.value;
  return actual === value ? undefined : actual;
}

/** The key of the latest step or message. Figures show one key at a time. */
export function currentKey({ scenario, trace }: RunSoFar): string {
  for (let id = trace.length - 1; id >= Math.max(0, trace.length - RECENT); id -= 1) {
    const key = stepAt(trace, id)?.detail.key ?? messageAt(trace, id)?.payload.key;
    if (key !== undefined) return key;
  }
  return scenario.workload[0]?.key ?? 'x';
}
