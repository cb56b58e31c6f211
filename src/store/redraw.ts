/** Draws, moves and deletes the events and messages of a clock's run. Each is one `trigger` line. */

import { present } from '../core/base/assert.ts';
import { LINE_BREAK } from '../core/model/mark.ts';
import type { Address, Fault, Scenario } from '../core/model/scenario.ts';
import { faultsOnSend } from '../core/model/trace/fault-hits.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { CutPath } from '../core/scenario/cut-path.ts';
import { printDuration } from '../core/scenario/units.ts';
import { runToEnd, type Simulation } from '../core/sim/engine/simulation.ts';
import { unboundedUntil } from '../core/sim/network/network.ts';
import { type Prompt, promptNamed, promptsOf, withUnlisted } from '../core/sim/protocol/runtime.ts';
import { hitsAllOfKind } from '../core/sim/staging/written.ts';
import type { StrokeLine } from '../core/sim/strokes/stroke-lines.ts';
import {
  isSameSpot,
  type Redrawing,
  type Stroke,
  startingAt,
  strokesOf,
  strokesOfEvent,
  type TracedStroke,
  triggerLineOf,
} from '../core/sim/strokes/strokes.ts';
import { cutPaths, withCuts } from '../story/drawn/cut-paths.ts';
import { withBar } from './bars.ts';
import { withFollowingMarks } from './follow-strokes.ts';

/** The new lines, at the indices of the old ones. undefined: deleted. */
type Lines = readonly (Fault | undefined)[];

/** The edited scenario. Other messages keep their ends and their faults, marks follow their strokes, and cuts stay. */
export function redraw(shown: Simulation, change: Redrawing, cuts?: readonly CutPath[]): Scenario {
  const run = shown.status === 'running' ? runToEnd(shown.scenario, shown.protocol) : shown;
  const paths = cuts ?? cutPaths(run);
  const edited = redrawn(run, change);
  return paths.length > 0 ? { ...edited, marks: withCuts(edited.marks ?? [], paths) } : edited;
}

function redrawn(run: Simulation, change: Redrawing): Scenario {
  const lines = readdressed(run, redrawnLines(run, change));
  const edited = withFollowingMarks(run, change, scenarioOf(run, lines), oldIndicesOf(lines));
  const whole = change.next ? redrawn(runToEnd(edited, run.protocol), change.next) : edited;
  return change.bar ? withBar(runToEnd(whole, run.protocol), change.bar) : whole;
}

function redrawnLines(run: Simulation, { erased, stroke }: Redrawing): Lines {
  const [place = run.scenario.faults.length] = erased;
  const strokes = strokesOf(run);
  const old = strokes.find(({ fault }) => fault === place);
  const kept = strokes.filter(({ fault }) => !erased.includes(fault));
  const fellows = strokesOfEvent(kept, old);
  const newStart = stroke?.to && !(old?.to && isSameSpot(old.from, stroke.from)) ? stroke.from : undefined;
  const joined = strokesOfEvent(
    kept,
    kept.findLast(({ from, to }) => to && isSameSpot(from, newStart)),
  );
  const leaving = [...strokes.filter(({ fault }) => erased.includes(fault)), ...(newStart ? fellows : [])];
  // A new line says when its message arrives, so it replaces a `delay` too.
  const isOldDelay = (line: Fault) =>
    !hitsAllOfKind(line) &&
    line.kind === 'delay' &&
    leaving.some(({ send }) => send !== undefined && line.message === run.trace.address(send)) &&
    (line.copy ?? 1) === 1;
  const lines = withPinnedDelays(run, strokes, leaving).map((line, index) => {
    if (erased.includes(index) || isOldDelay(line)) return undefined;
    const fellow = fellows.find(({ fault }) => fault === index);
    if (fellow && newStart) return { ...lookOf(run, [index]), ...lineOf(run, startingAt(newStart, fellow), true) };
    const host = joined.find(({ fault }) => fault === index);
    return host && line.kind === 'trigger'
      ? { ...line, timer: line.timer.replace(/^[^:]+/, nameOf(run, host, true)) }
      : line;
  });
  lines[place] = stroke && { ...lookOf(run, erased), ...lineOf(run, stroke, fellows.length + joined.length > 0) };
  return lines;
}

/** A stroke keeps the words of those that it replaces. */
function lookOf({ scenario }: Simulation, indices: readonly number[]): Pick<StrokeLine, 'label' | 'dashed'> {
  const lines = indices.map((index) => scenario.faults[index]).filter((line) => line?.kind === 'trigger');
  const label = lines.flatMap((line) => line.label ?? []).join(LINE_BREAK);
  return { ...(label && { label }), ...(lines[0]?.dashed && { dashed: true }) };
}

function oldIndicesOf(lines: Lines): readonly number[] {
  return lines.flatMap((line, index) => (line === undefined ? [] : [index]));
}

function scenarioOf({ scenario }: Simulation, lines: Lines): Scenario {
  return { ...scenario, faults: lines.filter((line) => line !== undefined) };
}

function lineOf(run: Simulation, { from, to }: Stroke, joins: boolean): StrokeLine {
  const name = nameOf(run, { from, to }, joins);
  return { kind: 'trigger', ...from, timer: to === undefined ? name : `${name}:${printDuration(to.at - from.at)}` };
}

function nameOf({ protocol, scenario }: Simulation, { from, to }: Stroke, joins: boolean): string {
  const prompts = withUnlisted(promptsOf(protocol, from.process, scenario.processes)).filter(
    (one) => one.to === to?.process,
  );
  return present(prompts.find((one) => joins && one.joins) ?? prompts[0], 'prompt of a stroke').name;
}

function promptOf({ protocol, scenario, trace }: Simulation, { from, timer }: TracedStroke): Prompt | undefined {
  return promptNamed(promptsOf(protocol, from.process, scenario.processes), trace.word(timer));
}

/**
 * Random delays are drawn in the order of a link's messages. So before the strokes `leaving` give up their draws, the
 * later lines of their links get their delays written out.
 */
function withPinnedDelays(
  run: Simulation,
  strokes: readonly TracedStroke[],
  leaving: readonly TracedStroke[],
): readonly Fault[] {
  const { faults, network, model } = run.scenario;
  if (network.delay[0] === network.delay[1] && unboundedUntil(model) === 0) return faults;
  const isRandom = (stroke: TracedStroke) => promptOf(run, stroke)?.delay === undefined;
  const left = leaving.filter(isRandom);
  const lines = [...faults];
  for (const stroke of strokes.filter(isRandom)) {
    const { fault, from, to, send, stamps } = stroke;
    const line = faults[fault];
    if (line?.kind !== 'trigger' || to === undefined || send === undefined || stamps.to === undefined) continue;
    if (
      !left.some((one) => one.from.process === from.process && one.to?.process === to.process && one.from.at <= from.at)
    )
      continue;
    const added = faultsOnSend(run.trace, run.scenario, send).reduce(
      (sum, one) => sum + (one.kind === 'delay' && (one.copy ?? 1) === 1 ? one.by : 0),
      0,
    );
    lines[fault] = { ...line, timer: `${line.timer}:${printDuration(Math.max(to.at - added - from.at, 0))}` };
  }
  return lines;
}

/** Messages are numbered per link. A fault follows its message to its new number, or is deleted with it. */
function readdressed(run: Simulation, lines: Lines): Lines {
  if (!lines.some((line) => line !== undefined && 'message' in line)) return lines;
  const oldIndices = oldIndicesOf(lines);
  const before = sendsByOrigin(run.trace, (index) => index);
  const after = sendsByOrigin(runToEnd(scenarioOf(run, lines), run.protocol).trace, (index) => oldIndices[index]);
  const moves = new Map([...before].map(([origin, old]) => [old.message, { old, next: after.get(origin) }]));
  return lines.map((line) => {
    if (line === undefined || !('message' in line) || line.staged) return line;
    const move = moves.get(line.message);
    if (move === undefined) return line;
    const { old, next } = move;
    return next && { ...line, message: next.message, at: Math.max(line.at + next.at - old.at, 0) };
  });
}

/** A send is known across an edit by its line, or a random one by its sender and time. */
function sendsByOrigin(trace: Trace, oldIndex: (index: number) => number | undefined) {
  const sends = new Map<string, { readonly message: Address; readonly at: number }>();
  for (let id = trace.next('send', 0); id < trace.length; id = trace.next('send', id + 1)) {
    const line = triggerLineOf(trace, id);
    const at = trace.at(id);
    sends.set(line < 0 ? `${trace.lane(id)}@${at}` : `line ${oldIndex(line)}`, { message: trace.address(id), at });
  }
  return sends;
}
