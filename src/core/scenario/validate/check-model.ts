/**
 * Rejects faults that the scenario's process or timing model excludes. Such a run would say nothing about the model, so
 * the error names both model and fault (docs/dev/adr/system-model.md).
 */

import type { Fault, Network, ProcessId, Scenario, SystemModel, TrueTime } from '../../model/scenario.ts';
import { type ProtocolRuntime, promptNamed, promptsOf } from '../../sim/protocol/runtime.ts';
import { messagesIn, startingAt, timesOf } from '../../sim/staging/lines.ts';
import { UNRESOLVED, writtenOf } from '../../sim/staging/written.ts';
import { formatMicros, printDuration } from '../units.ts';

/** The maximum clock drift in a synchronous system, typical of a quartz clock. */
export const MAX_DRIFT_PPM = 200;

export interface Exclusion {
  /** A path in the JSON form, e.g. `faults[2].kind`. */
  readonly path: string;
  readonly message: string;
}

type Modelled = Pick<Scenario, 'model' | 'network' | 'faults' | 'processes'>;

/** All faults that the model excludes, in scenario order. */
export function exclusionsOf(
  { model, network, faults: given, processes }: Modelled,
  protocol: Pick<ProtocolRuntime, 'prompts'> = {},
): readonly Exclusion[] {
  const faults = given.map(atItsWorst);
  const strictFrom = boundedFrom(model);
  const timingText = describeTiming(model);
  const pauseStarts = mergedPauseStarts(faults);
  const found: Exclusion[] = [];
  for (const [index, fault] of faults.entries()) {
    const path = `faults[${index}]`;
    const process = excludedByProcesses(fault, model);
    if (process !== undefined) found.push({ path: `${path}.kind`, message: process });
    if (fault.kind === 'trigger' && strictFrom < Number.POSITIVE_INFINITY) {
      const { delay = 0 } = promptNamed(promptsOf(protocol, fault.process, processes), fault.timer) ?? {};
      const message = `${timingText} excludes this message: it would take longer than the network's ${formatMicros(network.delay[1])}${after(model)}`;
      if (fault.at + delay > Math.max(fault.at, strictFrom) + network.delay[1])
        found.push({ path: `${path}.kind`, message });
    }
    if (strictFrom === Number.POSITIVE_INFINITY || endOf(fault) <= strictFrom) continue;
    if (fault.kind === 'pause') {
      const error = excludedPause(fault, pauseStarts.get(fault) ?? fault.at, { model, network });
      if (error !== undefined) found.push({ path: `${path}.until`, message: error });
      continue;
    }
    const reason = excludedByTiming(fault, network);
    if (reason !== undefined)
      found.push({ path: `${path}.kind`, message: `${timingText} excludes ${fault.kind}${after(model)}: ${reason}` });
  }
  return found;
}

/** A condition may come true at any time. */
function atItsWorst(fault: Fault): Fault {
  const { line, condition } = writtenOf(fault);
  return fault.staged ? { ...startingAt(line, condition ? UNRESOLVED : line.at), staged: fault.staged } : fault;
}

/** The true time from which delays, pauses and clocks are bounded; Infinity if never or unspecified. */
export function boundedFrom({ timing, gst }: SystemModel): TrueTime {
  if (timing === 'synchronous') return 0;
  return timing === 'partially-synchronous' && gst !== undefined ? gst : Number.POSITIVE_INFINITY;
}

function excludedByProcesses({ kind }: Fault, { process }: SystemModel): string | undefined {
  if (kind === 'restart' && process === 'crash-stop')
    return 'model process=crash-stop excludes restart: what has crashed stays down';
  if (kind === 'wipe' && process === 'crash-stop')
    return 'model process=crash-stop excludes wipe: no process restarts, so none reads its disk again';
  if (kind === 'corrupt' && process !== 'arbitrary')
    return `model process=${process} excludes corrupt: only process=arbitrary lets processes lie`;
  return undefined;
}

/** Why a fault violates a timing bound, or undefined. Pauses are checked by `excludedPause`. */
function excludedByTiming(fault: Fault, network: Network): string | undefined {
  const bound = formatMicros(network.delay[1]);
  switch (fault.kind) {
    case 'cut':
    case 'partition':
    case 'isolate':
    case 'drop':
    case 'lose':
      return `what it keeps from arriving would have to arrive within ${bound}`;
    case 'hold':
    case 'slow':
    case 'delay':
      return `a message would take longer than the network's ${bound}`;
    case 'degrade':
      // Network-wide loss belongs to the link model and is allowed. Additional loss for a while is a timing fault.
      if ((fault.loss ?? 0) > network.loss) return `what is lost would have to arrive within ${bound}`;
      return (fault.delay?.[1] ?? 0) > network.delay[1]
        ? `a message could take longer than the network's ${bound}`
        : undefined;
    case 'drift':
      return Math.abs(fault.ppm) > MAX_DRIFT_PPM
        ? `clocks may gain or lose at most ${MAX_DRIFT_PPM} ppm, or a time measured means nothing`
        : undefined;
    case 'snooze':
      return 'a timer would run out later than its clock allows';
    case 'skew':
      return Math.abs(fault.by) > network.delay[1] ? `a clock may jump by at most ${bound}` : undefined;
    default:
      return undefined;
  }
}

/**
 * A pause may last as long as the maximum message delay. Adjacent or overlapping pauses count as one, from `begins`.
 */
function excludedPause(
  fault: Fault,
  begins: TrueTime,
  { model, network }: Pick<Modelled, 'model' | 'network'>,
): string | undefined {
  const end = endOf(fault);
  if (end === Number.POSITIVE_INFINITY) return `is missing: ${describeTiming(model)} excludes a pause without end`;
  const length = end - Math.max(begins, boundedFrom(model));
  return length > network.delay[1]
    ? `${describeTiming(model)} excludes a pause of ${formatMicros(length)}${after(model)}: a process may be paused for ${formatMicros(network.delay[1])}, as long as a message may take`
    : undefined;
}

/** For each pause, the start of the merged pause that contains it. */
function mergedPauseStarts(faults: readonly Fault[]): ReadonlyMap<Fault, TrueTime> {
  const pauseStarts = new Map<Fault, TrueTime>();
  const latest = new Map<ProcessId, { readonly begins: TrueTime; readonly ends: TrueTime }>();
  const pauses = faults.flatMap((fault) => (fault.kind === 'pause' ? [fault] : [])).sort((a, b) => a.at - b.at);
  for (const pause of pauses) {
    const before = latest.get(pause.process);
    const isContinuation = before !== undefined && before.ends >= pause.at;
    const begins = isContinuation ? before.begins : pause.at;
    latest.set(pause.process, { begins, ends: isContinuation ? Math.max(before.ends, endOf(pause)) : endOf(pause) });
    // A pause by role or condition may continue any of the others.
    const others = pause.staged ? pauses.filter((one) => one !== pause && one.until !== undefined) : [];
    pauseStarts.set(
      pause,
      Math.min(
        begins,
        others.reduce((at, one) => at - (endOf(one) - one.at), pause.at),
      ),
    );
  }
  return pauseStarts;
}

/** The end of a fault. An instant fault ends 1 µs after it starts. */
function endOf(fault: Fault): TrueTime {
  if (messagesIn(fault) !== undefined) return timesOf(fault)[1] ?? Number.POSITIVE_INFINITY;
  switch (fault.kind) {
    case 'cut':
    case 'partition':
    case 'isolate':
    case 'degrade':
    case 'pause':
    case 'slow':
    case 'snooze':
    case 'hold':
    case 'drift':
      return fault.until ?? Number.POSITIVE_INFINITY;
    default:
      return fault.at + 1;
  }
}

function describeTiming({ timing, gst }: SystemModel): string {
  return timing === 'synchronous' || gst === undefined
    ? `model timing=${timing}`
    : `model timing=${timing} gst=${printDuration(gst)}`;
}

function after({ timing, gst }: SystemModel): string {
  return timing === 'synchronous' || gst === undefined ? '' : ` after ${formatMicros(gst)}`;
}
