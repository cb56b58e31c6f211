/** Lays out the timeline's annotations. The layout ignores the playhead, so labels do not move during playback. */
import { type Box, boxAt, overlaps, padded } from '../../core/base/geometry.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { type BandLabel, bandLabels, boxOfLabel } from './band-labels.ts';
import { type ClockMarks, clockMarks, NO_CLOCKS } from './clock-marks.ts';
import { type DrawnCuts, drawCuts } from './cuts.ts';
import type { LaneSpans } from './lane-spans.ts';
import { type Bar, drawPeriods, type Periods } from './periods.ts';
import { type Word, type WordsInput, wordsOf } from './words.ts';

export interface AnnotationInput extends Omit<WordsInput, 'bandLabels' | 'obstacles' | 'say'> {
  readonly protocol: Pick<ProtocolDefinition, 'messages' | 'marks' | 'cut' | 'logicalClock'>;
  /** Returns a message's caption. Without it, messages have no labels. */
  readonly say: WordsInput['say'] | undefined;
  readonly periods?: Periods | undefined;
  readonly spans: LaneSpans;
  /** Later events are hidden, as while a question waits for its answer. */
  readonly until: TrueTime;
}

export interface Annotations extends AnnotationInput {
  readonly bars: readonly Bar[];
  readonly roles: readonly BandLabel[];
  readonly clocks: ClockMarks;
  readonly cuts: DrawnCuts;
  readonly words: readonly Word[];
  /** The labels of the focus keep clear of these. */
  readonly obstacles: readonly Box[];
}

/** Role labels within this distance of a period bar are omitted, px. */
const ACROSS_LANE = 20;

export function layOutAnnotations(input: AnnotationInput): Annotations {
  const { protocol, spans, rows, scale, tones, reached, until, clock, say } = input;
  const bars = input.periods ? drawPeriods(input, input.periods, Math.min(reached, until)) : [];
  const roles = bandLabels(spans, rows, scale, tones, Math.min(reached, until)).filter(
    (label) =>
      !bars.some(({ box }) => overlaps(label.tone === 'outage' ? box : padded(box, ACROSS_LANE), boxOfLabel(label))),
  );
  const own = protocol.logicalClock !== undefined;
  const clocks = clock ? clockMarks({ ...input, reached: Math.min(reached, until), kind: clock, own }) : NO_CLOCKS;
  const cuts = protocol.cut ? drawCuts({ ...input, spec: protocol.cut }) : { shapes: [], labels: [] };
  const fixed = [
    ...clocks.marks.map((mark) => boxAt(mark, { width: mark.width, height: clocks.height })),
    ...[...cuts.labels, ...bars].map(({ box }) => box),
  ];
  const all = say ? wordsOf({ ...input, say, bandLabels: roles, obstacles: fixed }) : [];
  const words = all.filter(({ at }) => at <= until);
  const operations = rows.rows
    .filter(({ client }) => client)
    .map(({ y }) => ({ x: 0, y: y - 7, width: scale.width, height: 14 }));
  const obstacles = [...fixed, ...operations, ...words.filter(({ kind }) => kind === 'decision')];
  const outages = roles.filter(({ tone }) => tone === 'outage' || tone === 'leading').map(boxOfLabel);
  return { ...input, bars, roles, clocks, cuts, words, obstacles: [...obstacles, ...outages] };
}
