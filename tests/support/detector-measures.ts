/**
 * Measures a failure detector from a trace: detection time, and the frequency and duration of false suspicions (Chen,
 * Toueg & Aguilera 2002, “On the quality of service of failure detectors”, §2).
 */
import { own } from '../../src/core/base/own.ts';
import type { Micros, ProcessId, TrueTime } from '../../src/core/model/scenario.ts';
import type { Trace } from '../../src/core/model/trace/trace.ts';

/** One period of suspicion. `until` is null if it has not ended. */
export interface Suspected {
  readonly observer: ProcessId;
  readonly subject: ProcessId;
  readonly from: TrueTime;
  readonly until: TrueTime | null;
  /** The subject had not crashed when the suspicion began. */
  readonly wrong: boolean;
}

/** One observer's detection of one crash. `after` is null if the subject restarted or the measurement ended first. */
interface Detection {
  readonly observer: ProcessId;
  readonly subject: ProcessId;
  readonly crashedAt: TrueTime;
  readonly after: Micros | null;
}

interface Measures {
  readonly suspicions: readonly Suspected[];
  readonly detections: readonly Detection[];
  /**
   * The share of time in which subjects were trusted, while both observer and subject were up; 1 if they never were.
   */
  readonly accuracy: number;
  readonly messages: Readonly<Record<string, number>>;
}

interface Pair {
  readonly observer: ProcessId;
  readonly subject: ProcessId;
  suspectedFrom: TrueTime | null;
  /** The subject was up when the suspicion began. */
  wrong: boolean;
  /** The time of a crash that the observer has not detected yet. */
  crashedAt: TrueTime | null;
  alive: Micros;
  trusted: Micros;
  since: TrueTime;
}

/** The results so far. */
interface Tally {
  readonly down: Set<ProcessId>;
  readonly suspicions: Suspected[];
  readonly detections: Detection[];
}

/** Measures up to `until`, by default the last event. */
export function measure(trace: Trace, until: TrueTime = trace.at(trace.length - 1)): Measures {
  const pairs = pairsOf(trace.lanes.slice(0, trace.serverCount));
  const tally: Tally = { down: new Set(), suspicions: [], detections: [] };
  const messages: Record<string, number> = {};
  const count = trace.countAt(until);
  for (let id = 0; id < count; id += 1) {
    const kind = trace.kind(id);
    const who = trace.lanes[trace.lane(id)];
    const at = trace.at(id);
    if (kind === 'send') messages[trace.word(id)] = (own(messages, trace.word(id)) ?? 0) + 1;
    if (who === undefined) continue;
    if (kind === 'step') {
      const about = (trace.extra(id) as { readonly process?: unknown }).process;
      const pair = pairs.find(({ observer, subject }) => observer === who && subject === about);
      if (pair !== undefined) takeStep(tally, pair, trace.word(id), at);
    } else if (kind === 'crash' || kind === 'restart') {
      for (const pair of pairs) takeFailure(tally, pair, who, kind, at);
      if (kind === 'crash') tally.down.add(who);
      else tally.down.delete(who);
    }
  }
  for (const pair of pairs) {
    account(tally, pair, until);
    endSuspicion(tally, pair, null);
    endDetection(tally, pair, null);
  }
  const alive = pairs.reduce((sum, pair) => sum + pair.alive, 0);
  const trusted = pairs.reduce((sum, pair) => sum + pair.trusted, 0);
  const suspicions = tally.suspicions.sort((a, b) => a.from - b.from);
  const detections = tally.detections.sort((a, b) => a.crashedAt - b.crashedAt);
  return { suspicions, detections, accuracy: alive === 0 ? 1 : trusted / alive, messages };
}

function pairsOf(processes: readonly ProcessId[]): readonly Pair[] {
  const fresh = { suspectedFrom: null, wrong: false, crashedAt: null, alive: 0, trusted: 0, since: 0 };
  return processes.flatMap((observer) =>
    processes.filter((subject) => subject !== observer).map((subject) => ({ observer, subject, ...fresh })),
  );
}

/** Handles a `suspect` or `trust` step. */
function takeStep(tally: Tally, pair: Pair, step: string, at: TrueTime): void {
  account(tally, pair, at);
  if (step === 'suspect' && pair.suspectedFrom === null) {
    pair.wrong = !tally.down.has(pair.subject);
    pair.suspectedFrom = at;
    endDetection(tally, pair, at - (pair.crashedAt ?? at));
  } else if (step === 'trust') endSuspicion(tally, pair, at);
}

function takeFailure(tally: Tally, pair: Pair, who: ProcessId, kind: 'crash' | 'restart', at: TrueTime): void {
  if (pair.observer !== who && pair.subject !== who) return;
  account(tally, pair, at);
  if (pair.observer === who && kind === 'crash') {
    endSuspicion(tally, pair, at);
    pair.crashedAt = null; // a crashed observer need not detect anything
  }
  if (pair.subject !== who) return;
  if (kind === 'restart') endDetection(tally, pair, null);
  else if (!tally.down.has(pair.observer)) {
    pair.crashedAt = at;
    if (pair.suspectedFrom !== null) endDetection(tally, pair, 0);
  }
}

/** Accumulates the time since the last event, if both processes were up. */
function account({ down }: Tally, pair: Pair, at: TrueTime): void {
  if (!down.has(pair.observer) && !down.has(pair.subject)) {
    pair.alive += at - pair.since;
    if (pair.suspectedFrom === null) pair.trusted += at - pair.since;
  }
  pair.since = at;
}

function endDetection({ detections }: Tally, pair: Pair, after: Micros | null): void {
  const { observer, subject, crashedAt } = pair;
  if (crashedAt !== null) detections.push({ observer, subject, crashedAt, after });
  pair.crashedAt = null;
}

function endSuspicion({ suspicions }: Tally, pair: Pair, until: TrueTime | null): void {
  const { observer, subject, suspectedFrom: from, wrong } = pair;
  if (from !== null) suspicions.push({ observer, subject, from, until, wrong });
  pair.suspectedFrom = null;
}
