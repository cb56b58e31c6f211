/** The timeline for a file: the page's layers, and shapes in place of its controls (names, axis and faults). */

import * as strings from '#strings/timeline-marks.ts';
import { present } from '../../core/base/assert.ts';
import type { Size } from '../../core/base/geometry.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { FaultKind, Micros, TrueTime } from '../../core/sim/scenario.ts';
import { lightCone } from '../../core/sim/trace/causality.ts';
import { scanned } from '../../core/sim/trace/scan.ts';
import { nameOf } from '../../story/names.ts';
import { promptTitles } from '../../story/prompt-titles.ts';
import { fitted as fittedWindow } from '../../story/view/first-view.ts';
import { revealing, type TimeSpan, fit as withMargins } from '../../story/view/time-span.ts';
import type { TimelineView } from '../../story/view/timeline-view.ts';
import { type Drawing, layer } from '../drawing.ts';
import { path, rect, rounded, type Shape, text } from '../shapes.ts';
import { FONTS, fitted, textWidth } from '../text.ts';
import type { AnnotationInput } from './annotation-input.ts';
import { drawAnnotations } from './annotations.ts';
import { middleOf, type Tick, ticksOf } from './axis-ticks.ts';
import { isBarrier } from './barriers.ts';
import { captionerOf } from './captions.ts';
import { shownClock } from './clock-marks.ts';
import { drawGrid, FAULT_COLORS } from './draw-backdrop.ts';
import { drawLanes } from './draw-lanes.ts';
import { drawCone, drawFlags, drawSelection, selectedEvents } from './draw-overlay.ts';
import { firstFrom } from './endings.ts';
import { type Clip, clipsOf, placedFaults, roomsOf, rowCount } from './fault-clips.ts';
import { groupOf } from './fault-kinds.ts';
import { faultLabels, isAction } from './fault-label.ts';
import { firstRolesOf } from './first-roles.ts';
import { isNoted } from './lane-notes.ts';
import { laneOptions } from './lane-options.ts';
import { laneSpansOf } from './lane-spans.ts';
import { callsOf } from './operations.ts';
import { drawFolds, drawLater, scaleNote } from './outline/folds.ts';
import { idleLanes } from './outline/idle-lanes.ts';
import { hiddenLanes } from './outline/marked-parts.ts';
import { isOutlined, outlineOf } from './outline/outline.ts';
import type { Story } from './outline/parts.ts';
import { layoutRows, type RowOptions, type Rows } from './rows.ts';
import { isToScale, shown, type TimeScale, timeScale, xOf } from './scale.ts';
import { isLit, type Spotlight } from './spotlight.ts';
import { tonesOf } from './tones.ts';

export interface TimelineInput extends TimelineView, Size {
  readonly run: Simulation;
  readonly story: Story;
  /** The playhead. */
  readonly at: TrueTime;
  /** Everything after this time is hidden. */
  readonly until?: TrueTime | undefined;
  /** It will have no background, so nothing is filled with that colour. */
  readonly isTransparent?: boolean | undefined;
  /** The moment that has the room. It is lit once the playhead is there. */
  readonly spotlight: Spotlight | undefined;
  /** It is not one of a series. */
  readonly standsAlone?: boolean | undefined;
  /** The default width of a view in true time. */
  readonly shows?: Micros | undefined;
}

/** The least width of the names beside the lanes, px. */
const LABELS = 44;
const AXIS = 26;
const TRACK_ROW = 22;
const NOTE = 18;
const MARGIN = 8;
/** The hidden part begins just after the playhead, px. */
const VEIL_GAP = 1;
/** More events are aggregated as on the page. Otherwise the file would be unreadable and too large to open. */
const MAX_EVENTS = 5000;
const SHOWN_BY_LANES: readonly FaultKind[] = [
  'crash',
  'restart',
  'pause',
  'drop',
  'lose',
  'deliver',
  'delay',
  'trigger',
];
const FONT = { ...FONTS.strong, size: 13 };
const AXIS_FONT = { ...FONTS.label, size: 13 };

export function* timelineDrawing(input: TimelineInput): Pieces<Drawing> {
  const { run, width, at, until, selection } = input;
  const { trace, scenario, reached } = run;
  const { clips, header, names, left, height, plot } = frameOf(input);
  const { rows, scale, outline, spotlight } = plot;
  const view = shown(scale);
  const dense = !outline && trace.countAt(view.to) - firstFrom(trace, view.from) > MAX_EVENTS;
  const {
    layers: { ground, lines, ...labels },
  } = drawAnnotations(plot);
  const flights = outline?.flights.filter(({ send }) => !isLit(spotlight, send));
  const lanes = yield* drawLanes({ ...plot, ...scale, window: view, flights, dense, complete: !dense, isTold: true });
  const ticks =
    run.protocol.logicalClock && outline
      ? []
      : ticksOf(scale, scenario.duration, [at, ...scenario.faults.map((one) => one.at)]).filter(
          (tick) => tick.at <= plot.until,
        );
  const edge = until === undefined ? scale.width : Math.max(xOf(scale, until) + VEIL_GAP, 0);
  const future = { x: edge, y: AXIS - header, width: scale.width - edge, height: rows.height + header - AXIS };
  const playhead = at < reached && ticks.length > 0 ? `M${rounded(xOf(scale, at))} 0V${rows.height - rows.foot}` : '';
  const shapes = [
    drawFolds({ ...plot, reached: Math.min(reached, plot.until) }, outline?.folds ?? []),
    drawGrid(plot, ticks, scenario.duration),
    path(playhead, { stroke: 'accent', strokeWidth: 2, opacity: 0.35 }),
    ground,
    lanes.shapes,
    drawLater(plot, outline?.end ?? Infinity),
    // A flag before the veil would give away what happens behind it, and a moment has its own marks.
    until === undefined && !input.standsAlone ? drawFlags(plot, run.verdicts) : [],
    plot.selected.length === 1
      ? plot.selected.flatMap((event) => drawCone(plot, lightCone(trace, event), outline))
      : [],
    drawSelection(plot, selection),
    lines,
    future.width > 0 ? rect(future, 0, { fill: 'sunken' }) : [],
    ...Object.values(labels),
  ].flat();
  const clip = { x: 0, y: 0, width: scale.width, height };
  const hidden = rows.rows.filter((row) => row.height === 0).map(({ lane }) => nameOf(run, trace.lanes[lane] ?? ''));
  const subscript = spotlight?.values[0]?.subscript;
  const omitted = joined([
    subscript && strings.subscripts(subscript),
    !isToScale(scale) && scaleNote(trace, until === undefined ? outline : undefined),
    hidden.length > 0 && strings.notShown(hidden.join(', ')),
  ]);
  const note = [
    text(
      fitted(omitted, AXIS_FONT, width - 4 * MARGIN),
      { x: width - 2 * MARGIN, y: height - NOTE / 2 },
      AXIS_FONT,
      'muted',
      'end',
    ),
  ];
  const layers = [
    layer(note),
    layer(names, { y: header }),
    layer([...drawAxis(ticks, scale, at), ...drawClips(clips, input, scale)], { x: left, clip }),
    layer(input.isTransparent ? shapes.flatMap(withoutSurface) : shapes, {
      x: left,
      y: header,
      clip: { ...clip, y: -header },
    }),
  ];
  return { width, height, layers };
}

/** Where the parts of the diagram go. Only the faults that the lanes do not show have clips. */
export function frameOf(input: TimelineInput) {
  const { run, story, width, at, isTrueTime, spotlight, standsAlone, until = Infinity } = input;
  const { trace, protocol, scenario, reached } = run;
  const titles = promptTitles(protocol, scenario);
  const faults = placedFaults(scenario.faults, trace);
  const clips = clipsOf(
    faults.filter(
      (one) => !(isAction(one, titles) || isBarrier(one) || isNoted(one) || SHOWN_BY_LANES.includes(one.kind)),
    ),
    scenario.duration,
  );
  const header = AXIS + (clips.length === 0 ? 0 : rowCount(clips) * TRACK_ROW + 6);
  const room = input.height - header - NOTE;
  const options = {
    ...laneOptions(trace, protocol, standsAlone ? faults.filter((one) => one.at <= at).toReversed() : faults),
    width,
    hasFolds: !isTrueTime,
    hidesIdle: standsAlone,
  };
  const clock = shownClock(protocol, input.clocks);
  const rowsWith = (more: RowOptions) =>
    layoutRows(trace.lanes.length, trace.serverCount, room, { ...options, ...more });
  const plan = ({ wordSize }: Rows) => {
    const font = { ...FONTS.strong, size: Math.max(wordSize, 13) };
    const left = Math.max(LABELS, ...trace.lanes.map((id) => textWidth(nameOf(run, id), font) + 2 * MARGIN));
    const whole = isTrueTime
      ? undefined
      : outlineOf(story, { room: (width - left - MARGIN) / wordSize, spotlight, clock, standsAlone });
    const window = input.window ?? whole?.span ?? trueWindow(input);
    const outline = whole && isOutlined(whole, window) ? whole : undefined;
    const idle = outline ? idleLanes(story, standsAlone ? [outline] : [outline, ...story.moments], spotlight) : [];
    return { wordSize, font, left, whole, window, outline, idle };
  };
  // Leaving lanes out makes the words larger, and they then need more of the width.
  const { wordSize, font, left, whole, window, outline, idle } = plan(
    rowsWith(standsAlone ? { idle: plan(rowsWith({})).idle } : {}),
  );
  const rows = rowsWith({ idle, wordSize, hidden: outline ? hiddenLanes(trace, spotlight) : [] });
  const names = rows.ordered.map(({ lane, y, isIdle }) =>
    text(nameOf(run, present(trace.lanes[lane], 'process')), { x: 2 * MARGIN, y }, font, isIdle ? 'muted' : 'ink'),
  );
  const selected = selectedEvents(trace, input.selection);
  const plot: AnnotationInput = {
    ...{ trace, protocol, reached, rows, faults, outline, clock, selected, until },
    scale: timeScale(window, width - left - MARGIN, false, whole?.spacing),
    named: run,
    tones: tonesOf(protocol),
    spans: laneSpansOf(trace, firstRolesOf(run)),
    calls: callsOf(trace),
    periods: protocol.periods && { all: scanned(protocol.periods(scenario), trace), named: run },
    say: captionerOf(run),
    spotlight: spotlight && spotlight.moment.at <= at && selected.length === 0 ? spotlight : undefined,
    now: at,
  };
  return { clips, header, names, left, plot, height: header + Math.max(rows.height, room) + NOTE };
}

/** A file cannot be zoomed, so it zooms in on a chain of messages that takes less than this share of the view. */
const SLIVER = 0.1;

function trueWindow({ run, at, shows, spotlight }: TimelineInput): TimeSpan {
  const { window } = fittedWindow(run, at, shows);
  const span = { from: Math.min(spotlight?.span.from ?? at, at), to: Math.max(spotlight?.span.to ?? at, at) };
  const length = span.to - span.from;
  const isSliver = spotlight?.messages.some(({ step = 0 }) => step > 1) && length < (window.to - window.from) * SLIVER;
  return isSliver ? withMargins(run.scenario.duration, span) : revealing(window, run.scenario.duration, span);
}

function withoutSurface(shape: Shape): readonly Shape[] {
  if (shape.kind === 'text') return [shape];
  const [fill, stroke] = [shape.fill, shape.stroke].map((color) => (color === 'surface' ? undefined : color));
  return fill || stroke ? [{ ...shape, fill, stroke }] : [];
}

function drawAxis(ticks: readonly Tick[], scale: TimeScale, at: TrueTime): readonly Shape[] {
  return ticks.map((tick) => {
    const x = Math.max(middleOf(tick, scale.width), textWidth(tick.text, AXIS_FONT) / 2);
    return text(tick.text, { x, y: AXIS / 2 }, AXIS_FONT, tick.at === at ? 'accent' : 'muted', 'middle');
  });
}

function drawClips(
  clips: readonly Clip[],
  { run: { protocol, scenario }, at }: TimelineInput,
  scale: TimeScale,
): readonly Shape[] {
  const view = shown(scale);
  const rooms = roomsOf(clips, scale);
  return clips
    .filter(({ from, to }) => to >= view.from && from <= Math.min(view.to, at))
    .flatMap(({ index, fault, from, to, row, instant }) => {
      const fill = FAULT_COLORS[groupOf(fault)];
      const x = Math.max(xOf(scale, from), 0);
      const width = instant ? 6 : Math.max(Math.min(xOf(scale, to), scale.width) - x, 3);
      const box = { x, y: AXIS + 2 + row * TRACK_ROW, width, height: TRACK_ROW - 4 };
      const words = faultLabels(protocol, scenario)(fault);
      const room = Math.max((rooms.get(index) ?? 0) + Math.min(xOf(scale, from), 0), width - 10);
      const label = text(
        fitted(words, FONT, room),
        { x: x + (instant ? 10 : 5), y: box.y + box.height / 2 },
        FONT,
        fill,
      );
      const isCrowded = label.text === '…';
      return [rect(box, 3, { fill, opacity: 0.28 }), ...(isCrowded ? [] : [label])];
    });
}
