/** What became of each process, as spans: its roles, its pauses and outages, its clock changes. One pass over the landmarks. */
import type { TimeSpan } from '../../model/time-span.ts';
import type { ProcessId, TrueTime } from '../../sim/scenario.ts';
import type { Trace } from '../../sim/trace.ts';
import type { EventId, EventKind } from '../../sim/trace-event.ts';

export interface RoleSpan {
  readonly from: TrueTime;
  /** Infinity: still so. */
  readonly to: TrueTime;
  /** undefined: up, and has not said yet what it is. */
  readonly role: string | undefined;
  /** What the step said that began it. */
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
  /** It says what it is, in the trace. */
  says: boolean;
}

/** The spans of every lane of `trace`, in the order of its lanes. A process that never says what it is stays what it was at `first`. */
export function laneSpansOf(trace: Trace, first: FirstRoles = []): LaneSpans {
  return grownSpans(trace, first, undefined).spans;
}

/** The same for a trace that has grown since: only what is new is read, and where none of it belongs to them they stay the very same. */
export function grownSpans(trace: Trace, first: FirstRoles | undefined, before: KnownSpans | undefined): KnownSpans {
  const known = grownFrom(before, trace, first);
  const news = trace.landmarks(known?.trace.length).filter((id) => !BESIDE.has(trace.kind(id)));
  if (known !== undefined && news.length === 0) return { ...known, trace };
  const drafts = trace.lanes.map((_, lane): Draft => {
    const draft = known?.drafts[lane] ?? BLANK;
    return { ...draft, roles: [...draft.roles], outages: [...draft.outages], clocks: [...draft.clocks] };
  });
  const moot = new Set(known?.spans.moot);
  for (const id of news) {
    const draft = drafts[trace.lane(id)];
    if (trace.kind(id) === 'moot') moot.add(trace.subject(id));
    else if (draft !== undefined) note(draft, trace, id);
  }
  return { trace, first, drafts, spans: { lanes: drafts.map((draft, lane) => finish(draft, first?.[lane])), moot } };
}

/** Landmarks that are read in one go. */
const MOST_LANDMARKS = 8000;

/** As much of `trace` as can be read in one go after `before`. */
export function partForSpans(trace: Trace, first: FirstRoles | undefined, before: KnownSpans | undefined): Trace {
  const from = grownFrom(before, trace, first)?.trace.length ?? 0;
  // Not asked for all at once: a long run has a million.
  for (let end = from, count = 0; end < trace.length; end += MOST_LANDMARKS) {
    if (count >= MOST_LANDMARKS) return trace.prefix(end);
    count += trace.landmarks(end, end + MOST_LANDMARKS).length;
  }
  return trace;
}

function grownFrom(before: KnownSpans | undefined, trace: Trace, first: FirstRoles | undefined) {
  return before !== undefined && before.first === first && trace.continues(before.trace) ? before : undefined;
}

export interface KnownSpans {
  readonly trace: Trace;
  readonly first: FirstRoles | undefined;
  readonly drafts: readonly Draft[];
  readonly spans: LaneSpans;
}

const BLANK: Draft = { roles: [], outages: [], clocks: [], role: roleless(0), outage: undefined, says: false };

/** Landmarks that no span tells of. */
const BESIDE: ReadonlySet<EventKind> = new Set(['invoke', 'respond', 'lost', 'fault']);

function note(draft: Draft, trace: Trace, id: EventId): void {
  const at = trace.at(id);
  switch (trace.kind(id)) {
    case 'step':
      endRole(draft, at);
      draft.role = roleSpan(trace, id);
      draft.says = true;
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

/** The term, ballot or token that stands alone beside a role, and how it is written: `t3`, or `1.P2` where others share the number. */
export function epochOf(
  detail: RoleSpan['detail'] = {},
): { readonly value: number; readonly text: string } | undefined {
  const name = Object.keys(detail).find((field) => field !== 'role') ?? '';
  const value = detail[name];
  if (typeof value === 'number') return { value, text: `${name.slice(0, 1)}${value}` };
  return isBallot(value) ? { value: value.round, text: `${value.round}.${value.process}` } : undefined;
}

/** A number that is whole only with whose it is: two proposers both have a first ballot. */
function isBallot(value: unknown): value is { readonly round: number; readonly process: ProcessId } {
  return typeof value === 'object' && value !== null && 'round' in value && 'process' in value;
}

function endRole(draft: Draft, at: TrueTime): void {
  if (draft.role === undefined) return;
  // Field by field: a long run has 100,000 of them (docs/adr/0022).
  const { from, role, detail, event } = draft.role;
  if (at > from) draft.roles.push({ from, to: at, role, detail, event });
  draft.role = undefined;
}

function endOutage(draft: Draft, at: TrueTime): void {
  if (draft.outage !== undefined) draft.outages.push({ ...draft.outage, to: at, ended: true });
  draft.outage = undefined;
}

function finish(draft: Draft, first: string | undefined): LaneSpan {
  const roles = draft.role === undefined ? draft.roles : [...draft.roles, draft.role];
  return {
    roles: draft.says || first === undefined ? roles : roles.map((span) => ({ ...span, role: first })),
    outages: draft.outage === undefined ? draft.outages : [...draft.outages, draft.outage],
    clocks: draft.clocks,
  };
}

/** Position of the first span that ends after `at`, in spans ordered and apart. */
export function firstAfter(spans: readonly TimeSpan[], at: TrueTime): number {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((spans[middle] as TimeSpan).to <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The span that holds `at`, its start included. */
export function spanAt<S extends TimeSpan>(spans: readonly S[], at: TrueTime): S | undefined {
  const span = spans[firstAfter(spans, at)];
  return span !== undefined && span.from <= at ? span : undefined;
}

/** The spans that touch [from, to] and last at least `least` µs; runs of shorter ones are leapt over. */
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
