/** Runs monitors and situations on each step and collects their results. */

import type { Overflow } from '../../base/overflow.ts';
import type { TraceWriter } from '../../model/trace/trace.ts';
import type { EventId, TraceEvent } from '../../model/trace/trace-event.ts';
import type { FirstDepartures } from '../changes/first-departures.ts';
import { undecided } from '../define/finding.ts';
import { isStated } from '../goal/goal.ts';
import { isTransportStep } from '../network/transport/steps.ts';
import {
  type Finding,
  HELD,
  LATE,
  type LiveWorld,
  type Match,
  type Monitor,
  type Situation,
  type Verdict,
} from '../protocol/claims.ts';
import type { ProtocolRuntime } from '../protocol/runtime.ts';
import { tellOverflow } from './limits.ts';

/** Maximum situation matches kept per run, so that the list stays browsable. */
export const MAX_MATCHES = 200;

/** A protocol's monitors and situations, indexed by the event kind or step name they subscribe to. */
export interface Watch {
  readonly monitors: readonly Monitor[];
  readonly situations: readonly Situation[];
  readonly subscribers: ReadonlyMap<string, Subscribers>;
  /** Subscribers to every event. */
  readonly always: Subscribers;
  /** Subscribers with an `afterStep` hook. */
  readonly afterStep: Subscribers;
}

interface Subscribers {
  readonly monitors: readonly number[];
  readonly situations: readonly number[];
}

/** Mutated while a slice runs. Copy it before keeping it. */
export interface Findings {
  readonly memories: unknown[];
  readonly verdicts: Verdict[];
  readonly situationMemories: unknown[];
  readonly matches: Match[];
  overflow: Finding | undefined;
  departures: FirstDepartures;
}

export function copyFindings({ memories, verdicts, situationMemories, matches, ...rest }: Findings): Findings {
  return {
    memories: memories.slice(),
    verdicts: verdicts.slice(),
    situationMemories: situationMemories.slice(),
    matches: matches.slice(),
    ...rest,
  };
}

export type Observers = Pick<ProtocolRuntime, 'monitors' | 'situations'>;

const watches = new WeakMap<Observers, Watch>();

export function watchOf(protocol: Observers): Watch {
  const watch = watches.get(protocol) ?? newWatch(protocol);
  watches.set(protocol, watch);
  return watch;
}

function newWatch({ monitors, situations }: Observers): Watch {
  const names = new Set([...monitors, ...situations].flatMap(({ on }) => on));
  const indices = (watchers: readonly { readonly on: readonly string[] }[], name: string) =>
    watchers.flatMap(({ on }, index) => (on.includes(name) || on.includes('*') ? [index] : []));
  return {
    monitors,
    situations,
    subscribers: new Map(
      [...names].map((name) => [name, { monitors: indices(monitors, name), situations: indices(situations, name) }]),
    ),
    always: { monitors: indices(monitors, '*'), situations: indices(situations, '*') },
    afterStep: { monitors: withAfterStep(monitors), situations: withAfterStep(situations) },
  };
}

function withAfterStep(watchers: readonly (Monitor | Situation)[]): readonly number[] {
  return watchers.flatMap(({ afterStep }, index) => (afterStep === undefined ? [] : [index]));
}

export function noFindings({ monitors, situations }: Watch): Findings {
  return {
    memories: monitors.map(({ start }) => start),
    verdicts: monitors.map(({ id, type }) => ({
      claim: id,
      type,
      holds: type === 'safety' ? true : null,
      at: null,
      events: [],
      message: '',
    })),
    situationMemories: situations.map(({ start }) => start),
    matches: [],
    overflow: undefined,
    departures: {},
  };
}

/** Shows the scenario's `initial` state to the monitors, because no event tells of it. */
export function judgeInitial(watch: Watch, findings: Findings, world: LiveWorld): void {
  for (const [index, monitor] of watch.monitors.entries()) {
    const [memory, finding] = monitor.judgeInitial?.(world) ?? [monitor.start];
    findings.memories[index] = memory;
    updateVerdict(watch, findings, index, world, finding);
  }
}

/** After an overflow the run is no longer one of its algorithm. Each claim that is not broken yet stays undecided. */
export function stopJudging(watch: Watch, findings: Findings, world: LiveWorld, kind: Overflow | undefined): void {
  if (kind === undefined || findings.overflow !== undefined) return;
  const finding = undecided(tellOverflow(kind, world.now));
  for (const [index, { holds }] of findings.verdicts.entries())
    if (holds !== false) updateVerdict(watch, findings, index, world, finding);
  findings.overflow = finding;
}

/** Passes the events of one step, from `first` on, to their subscribers. */
export function observe(watch: Watch, findings: Findings, world: LiveWorld, writer: TraceWriter, first: EventId): void {
  if (watch.monitors.length + watch.situations.length === 0) return;
  // `afterStep` also runs at the start of a run, even if there are no events.
  let isWatched = first === 0;
  for (let id = first; id < writer.length; id += 1) {
    const subscribers = subscribersOf(watch, writer, id);
    if (subscribers === undefined) continue;
    isWatched = true;
    const trace = writer.done();
    // Claims are about the protocol, and a transport step may have the same name as a protocol step.
    if (isTransportStep(trace, id)) continue;
    const event = trace.seen(id);
    for (const index of subscribers.monitors) callMonitor(watch, findings, index, world, event);
    for (const index of subscribers.situations) callSituation(watch, findings, index, world, event);
  }
  if (isWatched) endStep(watch, findings, world);
}

function subscribersOf(watch: Watch, writer: TraceWriter, id: EventId): Subscribers | undefined {
  const subscribers = watch.subscribers.get(writer.topic(id)) ?? watch.always;
  return subscribers.monitors.length + subscribers.situations.length === 0 ? undefined : subscribers;
}

function endStep(watch: Watch, findings: Findings, world: LiveWorld): void {
  const { memories, situationMemories } = findings;
  for (const index of watch.afterStep.monitors) {
    const result = isViolated(watch, findings, index)
      ? undefined
      : watch.monitors[index]?.afterStep?.(memories[index], world);
    if (result === undefined) continue;
    memories[index] = result[0];
    updateVerdict(watch, findings, index, world, result[1]);
  }
  for (const index of watch.afterStep.situations) {
    const result = watch.situations[index]?.afterStep?.(situationMemories[index], world);
    if (result !== undefined) recordSituation(watch, findings, index, world, result);
  }
}

/** Gives monitors their final call at the end of the run. */
export function conclude(watch: Watch, findings: Findings, world: LiveWorld): void {
  for (const [index, monitor] of watch.monitors.entries())
    if (!isViolated(watch, findings, index))
      updateVerdict(watch, findings, index, world, monitor.conclude?.(findings.memories[index], world));
}

function callMonitor(watch: Watch, findings: Findings, index: number, world: LiveWorld, event: TraceEvent): void {
  if (isViolated(watch, findings, index)) return;
  const monitor = watch.monitors[index] as Monitor; // indices come from `watchOf`
  const [memory, finding] = monitor.observe(findings.memories[index], world, event);
  findings.memories[index] = memory;
  updateVerdict(watch, findings, index, world, finding);
}

/** A violated safety claim stays violated. */
function isViolated(watch: Watch, findings: Findings, index: number): boolean {
  return watch.monitors[index]?.type === 'safety' && findings.verdicts[index]?.holds === false;
}

function updateVerdict(
  watch: Watch,
  { verdicts, overflow }: Findings,
  index: number,
  world: LiveWorld,
  finding: Finding | undefined,
): void {
  if (finding === undefined || overflow !== undefined) return;
  const { type, untimed } = watch.monitors[index] as Monitor;
  // The lab's own liveness claims all have deadlines.
  const isOverdue = finding.holds === false && type === 'liveness' && untimed === undefined;
  const excuse = isOverdue && (world.wasHeld ? HELD : world.mayBeLate && LATE);
  const { translation: _, ...before } = verdicts[index] as Verdict;
  verdicts[index] = { ...before, ...(excuse || finding), at: world.now };
}

function callSituation(watch: Watch, findings: Findings, index: number, world: LiveWorld, event: TraceEvent): void {
  const situation = watch.situations[index] as Situation;
  recordSituation(watch, findings, index, world, situation.observe(findings.situationMemories[index], world, event));
}

function recordSituation(
  watch: Watch,
  findings: Findings,
  index: number,
  world: LiveWorld,
  [memory, events]: ReturnType<Situation['observe']>,
): void {
  const situation = watch.situations[index] as Situation;
  findings.situationMemories[index] = memory;
  if (events !== undefined && (findings.matches.length < MAX_MATCHES || isStated(situation)))
    findings.matches.push({ situation: situation.id, at: world.now, events });
}
