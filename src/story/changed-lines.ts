/** Finds the side effects of an edit on the scenario's other lines and marks. */

import * as strings from '#strings/changed-lines.ts';
import { isSame } from '../core/base/is-same.ts';
import { abridged, timeText } from '../core/base/words.ts';
import type { Mark } from '../core/model/mark.ts';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import { sendsHitBy } from '../core/model/trace/fault-hits.ts';
import { requestText } from '../core/model/trace/operation-text.ts';
import { aimedAt } from '../core/sim/engine/script.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { type Line, processesIn, timesOf, without } from '../core/sim/staging/lines.ts';
import {
  hitsAllOfKind,
  isSameLine,
  isUnresolved,
  plannedTimeOf,
  writtenOf,
  writtenWithout,
} from '../core/sim/staging/written.ts';
import { faultLabels } from './faults/fault-label.ts';
import { linesIn } from './first-edit.ts';
import { type PlacedMark, placedMarks } from './marks/placed-marks.ts';
import { withNames } from './names.ts';
import { originOf } from './origin.ts';

export interface Change {
  /** The line or mark as it was before the edit. */
  readonly line: Line | Mark;
  readonly text: string;
  /** Do not show the text before the playhead reaches this time, because it would reveal the future. */
  readonly knownAt: TrueTime;
}

type Run = Pick<Simulation, 'scenario' | 'protocol'>;

/** When a line takes effect in a run, and on which target. */
interface Place {
  readonly at: TrueTime;
  readonly until: TrueTime | undefined;
  readonly target: unknown;
  readonly label: string;
  /** The line is due but has no effect, such as a restart of a process that is up. */
  readonly isMoot?: boolean;
}

const MAX_QUOTED = 40;
const NEVER = Number.POSITIVE_INFINITY;

/** The lines that were removed or rewritten because the edit changed the processes. Other edits never do that. */
export function rewrittenLines(before: Run, after: Run): readonly Change[] {
  const cast = castOf(before.scenario);
  if (isSame(cast, castOf(after.scenario))) return [];
  const added = linesOnlyIn(after.scenario, before.scenario);
  const targetOf = (line: Line) => processesIn(writtenOf(line).line).filter((id) => !isNew(id));
  const isNew = (id: string) => !cast.includes(id) && castOf(after.scenario).includes(id);
  return linesOnlyIn(before.scenario, after.scenario).flatMap((line) => {
    const successors = added.filter((one) => isSame(matchKeyOf(one), matchKeyOf(line)));
    if (successors.some((one) => isSame(targetOf(one), targetOf(line)))) return [];
    const [next] = successors;
    const label = labelOf(before, line);
    const text = next ? strings.isNow(label, labelOf(after, next)) : strings.wasRemoved(label);
    return { line, text, knownAt: 0 };
  });
}

/**
 * The user's lines and marks whose text is unchanged, but which now act at another time or on another target. Both runs
 * must have ended. A fault that is still waiting for its message at `playhead` is skipped.
 */
export function displacedLines(
  before: Simulation,
  after: Simulation,
  playhead = Number.POSITIVE_INFINITY,
): readonly Change[] {
  const { ownFaults, ownRequests, gallery } = originOf(before);
  const { faults, workload } = before.scenario;
  const requests = (gallery ? ownRequests : workload).filter(({ staged }) => staged);
  const lines = [...faults.filter((_, index) => ownFaults.includes(index)), ...requests];
  const isWaiting = (line: Line) =>
    line.staged?.messages !== undefined &&
    (plannedTimeOf(line) ?? 0) <= playhead &&
    (placeOf(before, line)?.at ?? playhead) >= playhead;
  return [
    ...lines.flatMap((line) => (isWaiting(line) ? [] : displaced(line, before, after))),
    ...displacedMarks(before, after),
  ];
}

function displaced(line: Line, before: Simulation, after: Simulation): readonly Change[] {
  const newcomers = castOf(after.scenario).filter((id) => !castOf(before.scenario).includes(id));
  // Lines with the same written form are matched by their order.
  const twinsIn = ({ scenario }: Run) =>
    linesIn(scenario).filter((one) => one === line || isSame(writtenWithout(one, newcomers), writtenOf(line)));
  const twin = twinsIn(after).at(twinsIn(before).indexOf(line) - twinsIn(before).length);
  const old = placeOf(before, line);
  if (twin === undefined || old === undefined) return [];
  const now = placeOf(after, twin, newcomers);
  if (now === undefined) {
    // Use the label without the old target, which would name a process that the line no longer hits.
    const label = twin.staged?.condition === undefined ? old.label : labelOf(after, twin);
    return [{ line, text: strings.hasNoTarget(label), knownAt: NEVER }];
  }
  if (now.isMoot && !old.isMoot) return [{ line, text: strings.hasNoTarget(old.label), knownAt: now.at }];
  const move = tellMove(old, now);
  return move === undefined ? [] : [{ line, ...move }];
}

/** Describes how a line has moved. Undefined if the target and the displayed times are the same. */
function tellMove(old: Place, now: Place): Omit<Change, 'line'> | undefined {
  const [from, to] = [timeText(old.at), timeText(now.at)];
  if (!isSame(old.target, now.target)) return { text: strings.isNowAt(old.label, now.label, to), knownAt: now.at };
  if (from !== to) return { text: strings.hasMoved(old.label, from, to), knownAt: now.at };
  if (now.until === undefined)
    return old.until === undefined ? undefined : { text: strings.neverEnds(old.label), knownAt: NEVER };
  const end = timeText(now.until);
  const isSameEnd = old.until !== undefined && timeText(old.until) === end;
  return isSameEnd ? undefined : { text: strings.nowEnds(old.label, end), knownAt: now.until };
}

/**
 * Undefined if the line has no time or no target in this run. `newcomers`, the processes that the edit added, are left
 * out of the target.
 */
function placeOf(run: Simulation, line: Line, newcomers: readonly string[] = []): Place | undefined {
  if (isUnresolved(line)) return undefined;
  const [at, until] = timesOf(line);
  const target = processesIn(line).filter((id) => !newcomers.includes(id));
  const place = { at, until, target, label: labelOf(run, line) };
  if (!('kind' in line)) return place;
  const { trace, scenario } = run;
  const index = scenario.faults.indexOf(line);
  const isMoot = (id: number) => trace.kind(id) === 'moot' && trace.subject(id) === index && trace.word(id) === 'begin';
  if (aimedAt(line) === undefined) return { ...place, isMoot: trace.landmarks().some(isMoot) };
  const [send] = sendsHitBy(trace, index);
  if (hitsAllOfKind(line)) return { ...place, isMoot: send === undefined, target: line.staged?.messages?.places };
  if (send === undefined) return undefined;
  const word = trace.word(send);
  return {
    ...place,
    at: trace.at(send),
    target: [word, trace.from(send), trace.to(send)],
    label: `${place.label} (${word})`,
  };
}

/** The user's own marks that have moved or are lost. Marks without text, such as one that hides a lane, are ignored. */
function displacedMarks(before: Simulation, after: Simulation): readonly Change[] {
  const eventOf = ({ trace }: Simulation, { event, on }: PlacedMark) =>
    [event, on].map((id) =>
      typeof id === 'number' ? [timeText(trace.at(id)), trace.lanes[trace.lane(id)], trace.word(id)] : id,
    );
  const hasWords = ({ isOwn, kind, text }: PlacedMark) =>
    isOwn && text !== '' && ['say', 'title', 'note', 'name', 'label'].includes(kind);
  return placedMarks(before)
    .filter(hasWords)
    .flatMap((old) => {
      const line = old.written;
      if (!after.scenario.marks?.some((one) => isSame(one, line))) return [];
      const words = abridged(old.text, MAX_QUOTED);
      const now = placedMarks(after).find(({ written }) => isSame(written, line));
      if (now === undefined) return { line, text: strings.wordsAreLost(words), knownAt: NEVER };
      if (isSame(eventOf(before, old), eventOf(after, now))) return [];
      const [from, to] = [timeText(old.at), timeText(now.at)];
      const text = from === to ? strings.wordsOnOther(words, to) : strings.wordsMoved(words, from, to);
      return { line, text, knownAt: now.at };
    });
}

/** A label for the line. If it is resolved, the label names the actual processes instead of the role or condition. */
function labelOf(run: Run, line: Line): string {
  const isPlain = !isUnresolved(line) && !hitsAllOfKind(line);
  if ('kind' in line) return faultLabels(run.protocol, run.scenario)(isPlain ? without(line, 'staged') : line);
  return withNames(run, `${line.client}: ${requestText(line)}${line.via ? ` → ${line.via}` : ''}`);
}

/**
 * A key that stays the same when an edit of the processes rewrites the line. An isolation may become a partition, so
 * both have the same key.
 */
function matchKeyOf(one: Line): unknown {
  const { line, condition } = writtenOf(one);
  const isSplit = 'kind' in line && (line.kind === 'isolate' || line.kind === 'partition');
  const what = isSplit || ('kind' in line ? [line.kind, processesIn(line)] : [line.client, requestText(line)]);
  return [what, timesOf(line)[0], condition];
}

function linesOnlyIn(scenario: Scenario, other: Scenario): readonly Line[] {
  const keyOf = (line: Line) => JSON.stringify(writtenOf(line));
  const others = linesIn(other);
  const known = new Set(others.map(keyOf));
  return linesIn(scenario).filter((line) => !known.has(keyOf(line)) && !others.some((one) => isSameLine(one, line)));
}

function castOf({ processes, clients }: Scenario): readonly string[] {
  return [...processes, ...clients];
}
