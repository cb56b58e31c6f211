/** Chooses among the conditions for one event by trying them under other seeds. */

import type { Fault, Micros, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import { compare, ticks } from '../../core/model/trace/causality.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { advance, begin, type Simulation } from '../../core/sim/engine/simulation.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import { toUnresolvedLine } from '../../core/sim/staging/written.ts';
import { conditionFor, isRoutineMessage } from './name-event.ts';
import { goesByRole } from './name-processes.ts';

/** More would make the line hard to read, and each may fail to happen in another run. */
const MAX_RACES = 2;
/** So many other seeds are tried within a press, each for this much work. */
const TRIALS = 6;
const TRIAL_WORK = 5_000;

/**
 * The last vote may be meant as S1's or as the third. And the user sees a state, not one event: "a value is chosen"
 * when the second acceptor accepts. So with `races`, the condition also waits for those events. Other seeds decide.
 * Their runs lack the `fault` that is to follow the event, since its time does not fit them.
 */
export function conditionAt(
  run: Simulation,
  event: EventId,
  races: readonly EventId[] = [],
  fault?: Fault,
): string | undefined {
  const wordings = [...new Set([false, true].flatMap((fromAnyone) => conditionFor(run, event, { fromAnyone }) ?? []))];
  const others = races.flatMap((id) => conditionFor(run, id) ?? []);
  if (wordings.length === 0 || wordings.length + others.length === 1) return wordings[0];
  const scenario = { ...run.scenario, faults: run.scenario.faults.filter((one) => one !== fault) };
  const trials = trialsOf({ ...run, scenario }, [...wordings, ...others], run.trace.at(event));
  const step = stepAfter(run.trace, event);
  const likeness = (text: string) => trials.filter((trial) => trial.get(text)?.step === step).length;
  const own = wordings.reduce((best, text) => (likeness(text) > likeness(best) ? text : best));
  const staysNear = (text: string) =>
    trials.every((trial) => (trial.get(text)?.at ?? Infinity) <= (trial.get(own)?.at ?? Infinity) + roundTripOf(run));
  const parts = [...(likeness(own) > 0 ? others.filter(staysNear) : []), own];
  return parts.map((part) => (parts.length > 1 && part.includes(' then ') ? `(${part})` : part)).join(' and ');
}

/** For each condition that comes true under one other seed: when, and what its event causes. */
type Trial = ReadonlyMap<string, { readonly at: TrueTime; readonly step: string }>;

function trialsOf(
  { scenario, protocol }: Pick<Simulation, 'scenario' | 'protocol'>,
  conditions: readonly string[],
  at: TrueTime,
): readonly Trial[] {
  // These faults would begin after the end, so they only watch.
  const probes = conditions.map((condition) =>
    toUnresolvedLine<Fault>({ line: { kind: 'hold', at: scenario.duration + 1 }, condition }, scenario),
  );
  const faults = [...scenario.faults, ...probes];
  return Array.from({ length: TRIALS }, (_, place) => {
    const start = begin({ ...scenario, faults, seed: (scenario.seed + place + 1) % 2 ** 32 }, protocol);
    const other = advance(start, 2 * at, TRIAL_WORK);
    const met = other.scenario.faults
      .slice(scenario.faults.length)
      .flatMap(({ staged: { condition = '', met } = {} }) =>
        met ? [[condition, { at: met.at, step: stepAfter(other.trace, met.event) }] as const] : [],
      );
    return new Map(met);
  });
}

/** The steps and messages that the event causes at once. */
function stepAfter(trace: Trace, event: EventId): string {
  const words = new Set<string>();
  for (let id = event + 1, end = trace.countAt(trace.at(event)); id < end; id += 1)
    if (trace.cause(id) === event) words.add(trace.word(id));
  return [...words].join();
}

function roundTripOf({ scenario }: Simulation): Micros {
  return 2 * scenario.network.delay[1];
}

/** Recent events that only happened to come first: the same step elsewhere, and what concerns the `target`. */
export function racesOf(run: Simulation, event: EventId, target: ProcessId | undefined): readonly EventId[] {
  const { trace } = run;
  const aim = trace.lanes.indexOf(target ?? '');
  const reference = trace.kind(event) === 'lost' ? trace.cause(event) : event;
  if (!ticks(trace, reference)) return [];
  const matters = (id: EventId) =>
    trace.kind(id) === 'receive'
      ? (trace.to(id) === aim || trace.from(id) === aim) && !isRoutineMessage(run, id)
      : trace.kind(id) === 'step' && trace.word(id) === trace.word(event) && !isTransportStep(trace, id);
  const latest = new Map<number, EventId>();
  for (let id = trace.countAt(trace.at(event) - roundTripOf(run)); id < event; id += 1) {
    // Events of servers that go by their role are counted, which keeps their order.
    if (
      matters(id) &&
      compare(trace, id, reference) !== 'before' &&
      !goesByRole(run, trace.lanes[trace.lane(id)] ?? '')
    )
      latest.set(trace.lane(id), id);
  }
  return [...latest.values()].sort((a, b) => a - b).slice(-MAX_RACES);
}
