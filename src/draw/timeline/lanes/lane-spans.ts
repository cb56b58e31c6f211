/** Each process's roles, outages and clock changes as spans of time, from one pass over the trace's landmarks. */

import * as strings from '#strings/timeline-labels.ts';
import { countWhile } from '../../../core/base/count-while.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId, EventKind } from '../../../core/model/trace/trace-event.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';

export interface RoleSpan {
  readonly from: TrueTime;
  /** Infinity: it still lasts. */
  readonly to: TrueTime;
  /** undefined: the process is up, and has not reported a role yet. */
  readonly role: string | undefined;
  /** The detail of the step that began it. */
  readonly detail: Readonly<Record<string, unknown>> | undefined;
  readonly event: EventId | undefined;
}

export interface Outage {
  readonly kind: 'paused' | 'down';
  readonly from: TrueTime;
  readonly to: TrueTime;
  /** Whether a restart, not the end of the run, ended it. */
  readonly ended: boolean;
}

export interface LaneSpan {
  readonly roles: readonly RoleSpan[];
  readonly outages: readonly Outage[];
  readonly clocks: readonly EventId[];
}

export interface LaneSpans {
  readonly lanes: readonly LaneSpan[];
  /** Indices of faults that found nothing to act on. */
  readonly moot: ReadonlySet<number>;
}

/** By lane, the role that each process has when the run begins; undefined: not known, or without one. */
export type FirstRoles = readonly (string | undefined)[];

interface Draft {
  readonly roles: RoleSpan[];
  readonly outages: Outage[];
  readonly clocks: EventId[];
  role: RoleSpan | undefined;
  outage: Outage | undefined;
  /** The process reports its roles in the trace. */
  reportsRoles: boolean;
}

/** The spans of every lane of `trace`. A process that never reports a role keeps its role from `first`. */
export function laneSpansOf(trace: Trace, first: FirstRoles = []): LaneSpans {
  return grownSpans(trace, first, undefined).spans;
}

/** The same for a trace that has grown or changed since `before`. Only new events are read; if none affects a span, `spans` keeps its identity. */
export function grownSpans(trace: Trace, first: FirstRoles | undefined, before: KnownSpans | undefined): KnownSpans {
  const stop = lastCheckpoint(trace, before);
  const end = trace.length;
  const newEvents = trace.landmarks(stop?.end ?? 0, end).filter((id) => !IGNORED_KINDS.has(trace.kind(id)));
  const isSame = before?.stop === stop && before?.first === first;
  if (before !== undefined && stop !== undefined && isSame && newEvents.length === 0)
    return { ...before, trace, stop: end === stop.end ? stop : { ...stop, end, earlier: stop } };
  const drafts = trace.lanes.map((_, lane) =>
    draftAt(before?.drafts[lane] ?? BLANK, stop?.lanes[lane] ?? NOTHING_READ),
  );
  const moot = new Set(stop?.moot);
  for (const id of newEvents) {
    const draft = drafts[trace.lane(id)];
    if (trace.kind(id) === 'moot') moot.add(trace.subject(id));
    else if (draft !== undefined) note(draft, trace, id);
  }
  const lanes = drafts.map((draft, lane) => finish(draft, first?.[lane]));
  const next = { end, lanes: drafts.map(placeIn), moot, earlier: stop };
  return { trace, first, drafts, stop: next, spans: { lanes, moot } };
}

export interface KnownSpans {
  readonly trace: Trace;
  readonly first: FirstRoles | undefined;
  readonly drafts: readonly Draft[];
  readonly stop: Checkpoint;
  readonly spans: LaneSpans;
}

/** A checkpoint after the events before `end`. An edited run is read on from the last checkpoint that it shares. */
interface Checkpoint {
  readonly end: EventId;
  readonly lanes: readonly Place[];
  readonly moot: ReadonlySet<number>;
  readonly earlier: Checkpoint | undefined;
}

/** A draft with the lengths of its lists, which only grow. */
type Place = Omit<Draft, keyof LaneSpan> & Readonly<Record<keyof LaneSpan, number>>;

function placeIn(draft: Draft): Place {
  return { ...draft, roles: draft.roles.length, outages: draft.outages.length, clocks: draft.clocks.length };
}

function draftAt({ roles, outages, clocks }: Draft, place: Place): Draft {
  return {
    ...place,
    roles: roles.slice(0, place.roles),
    outages: outages.slice(0, place.outages),
    clocks: clocks.slice(0, place.clocks),
  };
}

function lastCheckpoint(trace: Trace, before: KnownSpans | undefined): Checkpoint | undefined {
  const shared = before?.trace.lanes === trace.lanes ? trace.sharedWith(before.trace) : -1;
  let stop = before?.stop;
  while (stop !== undefined && stop.end > shared) stop = stop.earlier;
  return stop;
}

const BLANK: Draft = { roles: [], outages: [], clocks: [], role: roleless(0), outage: undefined, reportsRoles: false };
const NOTHING_READ: Place = { ...BLANK, roles: 0, outages: 0, clocks: 0 };

/** Landmarks that affect no span. */
const IGNORED_KINDS: ReadonlySet<EventKind> = new Set(['invoke', 'respond', 'lost', 'fault']);

function note(draft: Draft, trace: Trace, id: EventId): void {
  const at = trace.at(id);
  switch (trace.kind(id)) {
    case 'step':
      endRole(draft, at);
      draft.role = roleSpan(trace, id);
      draft.reportsRoles = true;
      break;
    case 'crash':
      endRole(draft, at);
      endOutage(draft, at);
      draft.outage = { kind: 'down', from: at, to: Infinity, ended: false };
      break;
    case 'pause':
      draft.outage ??= { kind: 'paused', from: at, to: Infinity, ended: false };
      break;
    case 'restart':
      endOutage(draft, at);
      draft.role ??= roleless(at);
      break;
    case 'resume':
      endOutage(draft, at);
      break;
    case 'clock':
      draft.clocks.push(id);
      break;
    default:
      break; // losses, calls and faults are drawn from the trace itself
  }
}

function roleless(from: TrueTime): RoleSpan {
  return { from, to: Infinity, role: undefined, detail: undefined, event: undefined };
}

function roleSpan(trace: Trace, id: EventId): RoleSpan {
  const detail = trace.extra(id) as Readonly<Record<string, unknown>>; // steps carry a record
  const role = typeof detail.role === 'string' ? detail.role : undefined;
  return { from: trace.at(id), to: Infinity, role, detail, event: id };
}

export interface Epoch {
  /** What the protocol calls it: term, ballot, token. */
  readonly name: string;
  readonly value: number;
  /** `term 3`, or `ballot 1.P2` where others share the number. */
  readonly text: string;
}

/** The term, ballot or token that stands alone beside a role. */
export function epochOf(detail: RoleSpan['detail'] = {}): Epoch | undefined {
  const name = Object.keys(detail).find((field) => field !== 'role') ?? '';
  const value = detail[name];
  const title = name === 'term' ? strings.term : name;
  if (typeof value === 'number') return { name, value, text: `${title} ${value}` };
  return isBallot(value) ? { name, value: value.round, text: `${title} ${value.round}.${value.process}` } : undefined;
}

/** A ballot includes its proposer, because two proposers can both have a first ballot. */
function isBallot(value: unknown): value is { readonly round: number; readonly process: ProcessId } {
  return typeof value === 'object' && value !== null && 'round' in value && 'process' in value;
}

function endRole(draft: Draft, at: TrueTime): void {
  if (draft.role === undefined) return;
  // Field by field: a long run has 100,000 of them (docs/dev/adr/statecharts.md).
  const { from, role, detail, event } = draft.role;
  if (at > from) draft.roles.push({ from, to: at, role, detail, event });
  draft.role = undefined;
}

function endOutage(draft: Draft, at: TrueTime): void {
  if (draft.outage !== undefined) draft.outages.push({ ...draft.outage, to: at, ended: true });
  draft.outage = undefined;
}

function finish(draft: Draft, first: string | undefined): LaneSpan {
  const roles = draft.role === undefined ? draft.roles : [...draft.roles, { ...draft.role, to: Infinity }];
  return {
    roles: draft.reportsRoles || first === undefined ? roles : roles.map((span) => ({ ...span, role: first })),
    outages: draft.outage === undefined ? draft.outages : [...draft.outages, { ...draft.outage, to: Infinity }],
    clocks: draft.clocks,
  };
}

/** The index of the first span that ends after `at`. The spans are sorted and disjoint. */
function firstAfter(spans: readonly TimeSpan[], at: TrueTime): number {
  return countWhile(spans, ({ to }) => to <= at);
}

/** The span that holds `at`, its start included. */
export function spanAt<S extends TimeSpan>(spans: readonly S[], at: TrueTime): S | undefined {
  const span = spans[firstAfter(spans, at)];
  return span !== undefined && span.from <= at ? span : undefined;
}

/** The spans that touch [from, to] and last at least `least` µs. Sequences of shorter ones are skipped. */
export function spansIn<S extends TimeSpan>(
  spans: readonly S[],
  from: TrueTime,
  to: TrueTime,
  least = 0,
): readonly S[] {
  const result: S[] = [];
  for (let index = firstAfter(spans, from); index < spans.length; index += 1) {
    const span = spans[index] as S;
    if (span.from > to) break;
    if (span.to - span.from >= least) result.push(span);
    else index = Math.max(index, firstAfter(spans, span.from + least) - 1);
  }
  return result;
}

/** The parts of `span` between `holes`, which are sorted and disjoint. */
export function spansOutside(span: TimeSpan, holes: readonly TimeSpan[]): readonly TimeSpan[] {
  const inside = spansIn(holes, span.from, span.to);
  return [span.from, ...inside.map(({ to }) => to)]
    .map((from, index) => ({ from, to: inside[index]?.from ?? span.to }))
    .filter(({ from, to }) => from < to);
}
