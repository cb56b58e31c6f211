/** Looks a bounded way into the past, for sentences and figures. */
import { own } from '../../../core/base/own.ts';
import type { EventId, RunSoFar, Scenario, Trace } from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { DATABASE } from '../algorithm/cast.ts';
import { messageAt, type StepNamed, shown, stepAt, type steps, type Value } from '../algorithm/messages.ts';

/** Keeps the cost of a sentence from growing with the run. */
const RECENT_EVENTS = 1000;
const FIRST_REQUESTS = 50;

export function recentSteps<Name extends keyof typeof steps>(
  name: Name,
  key: string,
  trace: Trace,
): readonly StepNamed<Name>[] {
  return trace
    .steps(name, Math.max(0, trace.length - RECENT_EVENTS))
    .map((id) => stepAt(trace, id))
    .filter((step): step is StepNamed<Name> => step?.detail.key === key);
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

export function initialValue({ initial }: Scenario, key: string): Value {
  const value = own(initial[DATABASE] ?? {}, key);
  return value === undefined ? null : String(value);
}

/** The database's value, if a recent write or wipe shows that it is not `value`. */
export function newerValue(key: string, value: Value, run: RunSoFar): Value | undefined {
  const commit = recentSteps('commit', key, run.trace).at(-1);
  const knownSince = commit?.at ?? run.trace.at(Math.max(0, run.trace.length - RECENT_EVENTS));
  const actual = wipedAt(run, DATABASE) > knownSince ? null : commit?.detail.value;
  return actual === value ? undefined : actual;
}

/** The key of the latest step or message. Figures show one key at a time. */
export function currentKey({ scenario, trace }: RunSoFar): string {
  for (let id = trace.length - 1; id >= Math.max(0, trace.length - RECENT_EVENTS); id -= 1) {
    const key = stepAt(trace, id)?.detail.key ?? messageAt(trace, id)?.payload.key;
    if (key !== undefined) return key;
  }
  return scenario.workload[0]?.key ?? 'x';
}
