/** Draws a process's statechart from the machine that it runs, and highlights the current state. */

import * as strings from '#strings/statechart.ts';
import { boxAt, padded, type Size } from '../../core/base/geometry.ts';
import { memoize } from '../../core/base/memoize.ts';
import { listOf } from '../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Role } from '../../core/sim/protocol/presentation.ts';
import { machineFor } from '../../core/sim/protocol/runtime.ts';
import { roleChangeTaken, roleChartOf, roleState } from '../../core/sim/statechart/role-chart.ts';
import { activeStates, type Statechart, statechartOf } from '../../core/sim/statechart/statechart.ts';
import { transitionsTaken } from '../../core/sim/statechart/transitions-taken.ts';
import type { ProcessState } from '../../core/sim/world.ts';
import { withLabels } from '../../story/message-labels.ts';
import { soft, TONE_HUES } from '../colors.ts';
import { type Drawing, layer } from '../drawing.ts';
import type { Run } from '../scene/input/content.ts';
import { circle, path, rect, type Shape, text, withBackground } from '../shapes.ts';
import { FONTS } from '../text.ts';
import {
  type ChartLayout,
  FONT,
  HANDLED_LINE,
  headAt,
  isCrowded,
  LINE,
  type PlacedArrow,
  type StateBox,
} from './chart-layout.ts';
import { triggerText, wayOf, waysOf } from './edges.ts';
import { NAME_FONT, nameWithin, readableWords } from './readable-words.ts';
import { rowLayout } from './row-layout.ts';

export interface DrawnChart extends ChartLayout {
  readonly shapes: readonly Shape[];
  readonly current: StateBox | undefined;
  /** The picture in words. */
  readonly summary: string;
  /** Empty while the process is up. */
  readonly note: string;
}

const HEADING = 24;

/** Pass `layoutChart` for a chart of any shape. It is an argument, so that a figure of one row does not load dagre. */
type LayOut = (chart: Statechart, size: Size) => ChartLayout;

/** Films and growing runs ask for the same layout in every frame. Arrows hold the transitions of their own chart. */
const laidOut = memoize(
  (_machine: object, chart: Statechart, size: Size, layOut: LayOut) => ({ chart, layout: layOut(chart, size) }),
  (machine, chart, { width, height }, layOut) => [machine, JSON.stringify(chart), width, height, layOut],
);

/** Computes the layout, and returns a function that draws the process at one time. */
export function arrangeChart(
  run: Run,
  process: ProcessId,
  size: Size,
  layOut: LayOut = rowLayout,
): (state: ProcessState, at: TrueTime) => DrawnChart {
  const { protocol, scenario, trace } = run;
  const isClient = scenario.clients.includes(process);
  const machine = machineFor(protocol, process, isClient);
  const isOfRoles = protocol.chartOfRoles === true && !isClient;
  const { messages } = withLabels(protocol, scenario);
  const wanted = isOfRoles
    ? roleChartOf(trace, messages)
    : statechartOf(machine, messages, protocol.extensionsIn?.(scenario));
  const { chart, layout } = laidOut(machine, wanted, size, layOut);
  const takenBy = (state: ProcessState) =>
    isOfRoles ? roleChangeTaken(chart, protocol, trace, state) : transitionsTaken(machine, chart.transitions, state);
  return (state, at) => {
    const active = isOfRoles
      ? [roleState(protocol.describe(state.snapshot).role)]
      : activeStates(machine, state.snapshot);
    const states = layout.boxes.flatMap((box) => {
      const role = protocol.roles.find(({ id }) => id === box.name);
      const isActive = active.includes(box.id);
      return drawState(box, role, isActive, isActive ? timerLeft(chart, box.id, state, at) : undefined);
    });
    const now = chart.states.filter(({ id }) => active.includes(id)).map(({ name }) => name);
    return {
      ...layout,
      shapes: [...drawTransitions(chart, layout, active, state.status === 'crashed' ? [] : takenBy(state)), ...states],
      current: layout.boxes.find(({ id }) => active.includes(id)),
      summary: strings.summary(machine.id, chart.states.map(({ name }) => name).join(', '), process, listOf(now)),
      note: { up: '', crashed: strings.isDown(process), paused: strings.isPaused(process) }[state.status],
    };
  };
}

/** A file has no buttons that tell whose chart it is, so it gets a heading. */
export function chartDrawing({ width, height, shapes, note, summary }: DrawnChart, name: string): Drawing {
  const heading = [
    text(strings.statechartOf(name), { x: 12, y: HEADING / 2 }, NAME_FONT, 'muted'),
    text(note, { x: width - 12, y: HEADING / 2 }, NAME_FONT, 'fault', 'end'),
  ];
  return { words: summary, width, height: height + HEADING, layers: [layer(heading), layer(shapes, { y: HEADING })] };
}

function drawTransitions(
  chart: Statechart,
  layout: ChartLayout,
  active: readonly string[],
  taken: Statechart['transitions'],
): readonly Shape[] {
  const takenWay = ({ arrow }: PlacedArrow) => {
    const way = taken.find((one) => arrow.transitions.includes(one));
    return way && wayOf(arrow, way);
  };
  // The last transition comes first, then those from the current state.
  const rank = (placed: PlacedArrow) =>
    takenWay(placed) !== undefined ? 0 : active.includes(placed.arrow.from) ? 1 : 2;
  const arrows = layout.arrows.flatMap((placed) => {
    const [color, strokeWidth] = rank(placed) === 0 ? (['accent', 2] as const) : (['muted', 1.25] as const);
    const opacity = rank(placed) === 2 ? 0.5 : 1;
    return [path(placed.path, { stroke: color, strokeWidth, opacity }), path(placed.head, { fill: color, opacity })];
  });
  const readable = readableWords(layout, rank);
  const crowded = isCrowded(chart);
  const labelled = layout.arrows.filter((placed) => readable.has(placed.arrow.key) && (!crowded || rank(placed) < 2));
  return [...arrows, ...labelled.flatMap((placed) => drawLabel(placed, takenWay(placed)))];
}

/** `taken` is the index of the entry to highlight. */
function drawLabel({ lines, label: { x, y }, arrow }: PlacedArrow, taken: number | undefined): readonly Shape[] {
  const ways = waysOf(arrow.words, lines);
  return lines.flatMap((line, index) => {
    const [font, color] =
      taken === ways[index] ? ([FONTS.value, 'accent'] as const) : ([FONTS.subscript, 'muted'] as const);
    return withBackground(text(line, { x, y: y + index * LINE }, { ...font, size: FONT }, color, 'middle'));
  });
}

/** `left` is the remaining share of the state's timer. */
function drawState(
  state: StateBox,
  role: Role | undefined,
  isActive: boolean,
  left: number | undefined,
): readonly Shape[] {
  const { x, y, handled } = state;
  const box = boxAt(state, { width: state.width, height: state.height });
  const hue = TONE_HUES[role?.tone ?? 'neutral'];
  const top = y - (handled.length === 0 ? 0 : (handled.length * HANDLED_LINE) / 2 + 2);
  const bar = (share: number, opacity: number) =>
    rect({ x: box.x + 12, y: box.y + box.height - 6, width: (box.width - 24) * share, height: 2.5 }, 1.25, {
      fill: hue,
      opacity,
    });
  const initial = [
    circle({ x: box.x - 20, y }, 4, { fill: 'muted' }),
    path(`M${box.x - 16},${y}h10${headAt(box.x - 2, y, 1, 0)}`, { fill: 'muted', stroke: 'muted', strokeWidth: 1 }),
  ];
  return [
    ...(state.initial ? initial : []),
    rect(box, 11, { fill: isActive ? soft(hue) : 'surface', stroke: hue, strokeWidth: isActive ? 3 : 1 }),
    ...(state.final ? [rect(padded(box, -4), 8, { stroke: 'line', strokeWidth: 1 })] : []),
    text(nameWithin(titleOf(state.name, role), box.width), { x, y: top }, NAME_FONT, 'ink', 'middle'),
    ...handled.map((line, index) =>
      text(line, { x, y: top + 15 + index * HANDLED_LINE }, { ...FONTS.label, size: 10 }, 'muted', 'middle'),
    ),
    ...(left === undefined ? [] : [bar(1, 0.18), bar(left, 1)]),
  ];
}

/** Uses the role's title if it differs only in case and punctuation: `TIME-WAIT` for `timeWait`. */
function titleOf(name: string, role: Role | undefined): string {
  const letters = (text: string) => text.toLowerCase().replaceAll(/[^a-z0-9]/g, '');
  return role !== undefined && letters(role.title) === letters(name) ? role.title : name;
}

/** The remaining fraction of the timer for the state's `after` transition. */
function timerLeft(chart: Statechart, id: string, state: ProcessState, at: number): number | undefined {
  const waits = chart.transitions
    .filter(({ from, trigger }) => from === id && trigger.kind === 'after')
    .map(({ trigger }) => triggerText(trigger));
  const timer = state.timers.find(({ name }) => waits.includes(strings.after(name)));
  if (timer === undefined || timer.dueAt <= timer.setAt) return undefined;
  return Math.max(0, Math.min(1, (timer.dueAt - at) / (timer.dueAt - timer.setAt)));
}
