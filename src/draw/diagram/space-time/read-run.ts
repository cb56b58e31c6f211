/** The content of a run's plain diagram: its chosen events, with the lab's words or the author's. */

import { sort } from 'd3';
import { present } from '../../../core/base/assert.ts';
import { clamp } from '../../../core/base/geometry.ts';
import { abridged } from '../../../core/base/words.ts';
import { isRemark, listedIn } from '../../../core/model/mark.ts';
import { stampOf } from '../../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { localLine, strokeLine } from '../../../core/sim/strokes/stroke-lines.ts';
import { strokesOf } from '../../../core/sim/strokes/strokes.ts';
import type { Joined } from '../../../story/drawn/dots.ts';
import { asWritten, authored, isBarFrom, isOnArrow, isOnDot, laneWords } from '../../../story/marks/diagram-labels.ts';
import { type MarkTarget, placedMarks, remarkTimes } from '../../../story/marks/placed-marks.ts';
import { texAsText } from '../../../story/marks/tex-text.ts';
import { withNames } from '../../../story/names.ts';
import { writtenTitle } from '../../../story/title.ts';
import { wallsOf } from '../../timeline/faults/walls.ts';
import { joinLabels } from '../../timeline/labels/step-labels.ts';
import { laneSpansOf } from '../../timeline/lanes/lane-spans.ts';
import type { DiagramChoices } from './choices.ts';
import { chosenFlights, joinedEvents, stepWords } from './chosen-events.ts';
import type { Arrow, Content, Dot, Pointer, Remark, Words } from './content.ts';
import { messageWords, withLooks } from './message-looks.ts';
import { phaseFrames } from './read-phases.ts';
import { cutsOn, orderOn } from './read-verdicts.ts';
import { stampsOf } from './stamps.ts';

const LONGEST_STEPS = 48;
const ALPHABET = 'abcdefghijklmnopqrstuvwxyz';

/** undefined: the span has too many messages or events. */
export function readRun(run: Simulation, choices: DiagramChoices): Content | undefined {
  const { trace } = run;
  const flights = chosenFlights(run, choices);
  const joined = flights && joinedEvents(run, choices, flights);
  if (flights === undefined || joined === undefined) return undefined;
  const laneOf = (lane: number) => choices.lanes.indexOf(trace.lanes[lane] ?? '');
  const dotOf = new Map(joined.flatMap((events, dot) => events.map((event) => [event, dot])));
  // A drawn message keeps its slope when it is lost.
  const bound = new Map((run.protocol.logicalClock ? strokesOf(run) : []).map(({ send, to }) => [send, to?.at]));
  const wordsOf = messageWords(run, choices);
  const plain = flights.map(({ send, end, ending }): Arrow => {
    const { name, ...styled } = authored(run, (mark) => isOnArrow(mark, send), strokeLine(run, send));
    return {
      send,
      ending,
      from: present(dotOf.get(send), 'dot of a send'),
      to: ending === 'arrived' ? dotOf.get(end) : undefined,
      lane: laneOf(trace.to(send)),
      endsAt: end < 0 ? choices.to : clamp((ending === 'lost' && bound.get(send)) || 0, trace.at(end), choices.to),
      words: name ?? (choices.hasWords ? { text: wordsOf(send) } : undefined),
      ...styled,
    };
  });
  const arrows = withLooks(run, choices, plain);
  const lanes = joined.map(([event]) => laneOf(trace.lane(event)));
  const stamps = stampsOf(run, choices, { joined, lanes, arrows });
  const byLane = sort(lanes.keys(), (dot) => lanes[dot]);
  const laneNames = choices.lanes.map((id) => laneWords(run, id));
  const countedName = (dot: number) => {
    if (choices.hasLetters) return { text: letterOf(byLane.indexOf(dot)) };
    const lane = lanes[dot] ?? 0;
    const number = lanes.slice(0, dot + 1).filter((other) => other === lane).length;
    return choices.hasNumbers ? numberedName(laneNames, lane, number) : undefined;
  };
  const dots = joined.map((events, dot): Dot => {
    const [event] = events;
    const { name, ...styled } = authored(run, (mark) => isOnDot(run, mark, events), localLine(run, event));
    const words = name ?? countedName(dot) ?? { text: dotWords(run, events, choices) };
    const barTo = dotOf.get(placedMarks(run).findLast((mark) => isBarFrom(mark, events))?.event ?? -1) ?? -1;
    return {
      barTo: barTo > dot && lanes[barTo] === lanes[dot] ? barTo : undefined,
      event,
      events,
      words,
      lane: lanes[dot] ?? 0,
      at: trace.at(event),
      stamp: stamps[dot],
      ...styled,
      isCrash: events.every((id) => trace.kind(id) === 'crash'),
      isTold: name === undefined && !choices.hasLetters && !choices.hasNumbers,
      isBlank: choices.isBlank,
    };
  });
  const drawn = { dots, arrows, lanes: laneNames };
  // An exercise keeps its answers to itself.
  const judged = { ...choices, hasVerdict: choices.hasVerdict && !choices.isBlank };
  return {
    ...drawn,
    title: choices.hasTitle ? writtenTitle(run) : undefined,
    outages: outagesOf(trace, choices),
    walls: shownWalls(run, choices),
    remarks: [...(choices.hasPhases ? phaseFrames(run, drawn) : []), ...remarksOf(run, choices)],
    pointers: pointersOf(run, dots),
    cuts: cutsOn(run, judged, drawn),
    order: orderOn(run, judged, drawn),
    span: { from: choices.from, to: choices.to },
  };
}

function dotWords(run: Simulation, events: Joined, { hasSteps, isBlank }: DiagramChoices): string {
  const [first = '', ...others] = new Set(events.flatMap((id) => stepWords(run, id, hasSteps && !isBlank) ?? []));
  return abridged(withNames(run, others.reduce(joinLabels, first)), LONGEST_STEPS);
}

/** a to z, then aa, ab and so on. */
function letterOf(index: number): string {
  return ALPHABET.charAt(Math.floor(index / ALPHABET.length) - 1) + ALPHABET.charAt(index % ALPHABET.length);
}

/** p₁, p₂ and so on where the lanes' names end in different letters, as “Process P” does. Otherwise a₁, b₁ and so on. */
function numberedName(lanes: readonly Words[], lane: number, number: number): Words {
  const letters = lanes.map(({ text }) => /(?:^|\s)([a-z])$/i.exec(text)?.[1]?.toLowerCase());
  const isTaken = letters.every((one, index) => one !== undefined && letters.indexOf(one) === index);
  const tex = `$${isTaken ? letters[lane] : letterOf(lane)}_{${number}}$`;
  return { text: texAsText(tex), lines: [{ text: texAsText(tex), tex }] };
}

function outagesOf(trace: Trace, { lanes, from, to }: DiagramChoices): Content['outages'] {
  const spans = laneSpansOf(trace.prefix(trace.countAt(to))).lanes;
  return lanes.flatMap((process, lane) =>
    (spans[trace.lanes.indexOf(process)]?.outages ?? []).flatMap((one) => (one.to < from ? [] : { ...one, lane })),
  );
}

/** An aside is hidden with its lanes. */
function remarksOf(run: Simulation, choices: DiagramChoices): readonly Remark[] {
  return placedMarks(run)
    .filter(isRemark)
    .flatMap(({ kind, text, written }): readonly Remark[] => {
      const [from, to] = remarkTimes(written);
      const covered = written.on === undefined ? choices.lanes : listedIn(written.on);
      const first = choices.lanes.findIndex((id) => covered.includes(id));
      const last = choices.lanes.findLastIndex((id) => covered.includes(id));
      if (first < 0 || to < choices.from || from > choices.to) return [];
      return [{ kind, from, to, words: asWritten(run, text), lanes: [first, last], mark: written }];
    });
}

/** A partition is hidden unless it divides the shown lanes. */
function shownWalls(
  { trace, scenario }: Simulation,
  { lanes, from, to }: DiagramChoices,
): NonNullable<Content['walls']> {
  const shown = (side: readonly number[]) =>
    [...lanes.keys()].filter((lane) => side.includes(trace.lanes.indexOf(lanes[lane] ?? '')));
  return wallsOf(trace, scenario.faults)
    .map((wall) => ({ ...wall, sides: wall.sides.map(shown).filter(({ length }) => length > 0) }))
    .filter((wall) => wall.sides.length > 1 && wall.from < to && wall.to > from);
}

function pointersOf(run: Simulation, dots: readonly Dot[]): readonly Pointer[] {
  const dotOf = (event: MarkTarget | undefined) =>
    typeof event === 'number'
      ? dots.findIndex(({ events }) => events?.includes(event) || events?.includes(stampOf(run.trace, event) ?? -1))
      : -1;
  return placedMarks(run)
    .filter(({ kind }) => kind === 'arrow')
    .map(({ on, event, text, written }) => ({
      from: dotOf(on),
      to: dotOf(event),
      words: asWritten(run, text),
      mark: written,
    }))
    .filter(({ from, to }) => from >= 0 && to >= 0 && from !== to);
}
