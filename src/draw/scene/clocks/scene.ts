/** All clocks in one chart: how far each is from true time, and the error that a process allows for. */
import * as strings from '#strings/figures.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { RunSoFar } from '../../../core/sim/protocol/presentation.ts';
import type { ProcessState, World } from '../../../core/sim/world.ts';
import { type Pair, pageAt, type Scene, seriesColor, tiles, timeAxis, type XyElement } from '../xy-chart/parts.ts';
import { amount, type BandPiece, bandOf, type ClockTrack, partOf, signed } from './clock-track.ts';
import { courseOf } from './course.ts';

/** Returns a process's error bounds, and elements for its line, from `since` on. */
type Describe = (
  process: ProcessState,
  line: { readonly since: TrueTime; readonly course: ClockTrack['course']; readonly color: string },
) => { readonly certainty?: ClockTrack['certainty']; readonly marks?: readonly XyElement[] };

/** The longest visible time window, µs. */
const SPAN = 60_000_000;
/** With more clocks than this, the window shrinks and elements have no labels. */
const FEW = 5;
/** A smaller jump gets no label, µs. */
const LEAST_JUMP = 10_000;

export function clocksScene(world: World, { scenario, trace }: RunSoFar, describe: Describe): Scene {
  const { processes, duration } = scenario;
  const { from, to } = pageAt(world.at, duration, SPAN / Math.ceil(processes.length / FEW));
  const clocks = world.processes
    .filter(({ client }) => !client)
    .map((process, index) => {
      const course = courseOf(trace, process.id, world.at, from);
      const color = seriesColor(index);
      const { certainty = [], marks = [] } = describe(process, { since: from, course, color });
      const track = partOf({ process: process.id, course, certainty }, from, world.at);
      return {
        ...track,
        color,
        marks: [...jumpElements(track, color), ...marks],
        error: track.course.at(-1)?.error ?? 0,
        half: track.certainty.at(-1)?.half,
      };
    });
  // Several bands would hide each other, so only the clock that is furthest off has one, and any that misses true time.
  const [worst] = clocks.filter(({ half }) => half !== undefined).sort((a, b) => largestError(b) - largestError(a));
  const missing = clocks.filter(({ error, half = Infinity }) => Math.abs(error) > half);
  const banded = clocks.filter((clock) => clock === worst || missing.includes(clock));
  // Beside a wrong clock, the right ones are only named at the line of true time.
  const exact = clocks.some(largestError) ? clocks.filter((clock) => largestError(clock) === 0) : [];
  const truth = [strings.trueTime, ...exact.slice(0, FEW).map(({ process }) => process)].join(' = ');
  const errors = clocks.map(({ error }) => error);
  const low = Math.min(...errors);
  const high = Math.max(...errors);
  const marks: XyElement[] = [
    ...clocks
      .filter((clock) => !exact.includes(clock))
      .flatMap(({ process, course, marks: own, color, error }): XyElement[] => [
        {
          curve: course.map((point) => [point.at, point.error]),
          color,
          label: `${process}: ${signed(error)}`,
          side: 'right',
        },
        ...own.map((element) => (clocks.length > FEW ? { ...element, label: undefined } : element)),
      ]),
    ...banded.flatMap((clock) =>
      bandElements(clock, clock.color, strings.band(clock.process, amount(clock.half ?? 0))),
    ),
    { rule: 'y', at: 0, label: truth, side: 'right' },
  ];
  if (low < 0 && high > 0 && worst !== undefined && missing.length === 0)
    marks.push({
      arrow: [
        [world.at, low],
        [world.at, high],
      ],
      both: true,
      strong: true,
      label: strings.apart(amount(high - low)),
      side: 'left',
    });
  const roleOf = (id: string) => {
    const half = clocks.find(({ process }) => process === id)?.half;
    return half === undefined ? '' : strings.allowsFor(amount(half));
  };
  return {
    cards: tiles(processes, roleOf),
    plots: [{ x: timeAxis(from, to), y: { title: strings.clockError, unit: 'duration' }, marks }],
  };
}

/** The largest jump in each direction. */
function jumpElements({ course }: ClockTrack, color: string): readonly XyElement[] {
  const jumps = course
    .flatMap(({ at, error }, index) => {
      const before = course[index - 1];
      return before?.at === at ? [{ at, error, by: error - before.error }] : [];
    })
    .sort((a, b) => a.by - b.by);
  return [jumps.find(({ by }) => by < -LEAST_JUMP), jumps.findLast(({ by }) => by > LEAST_JUMP)]
    .filter((jump) => jump !== undefined)
    .map(({ at, error, by }) => ({
      arrow: [
        [at, error - by],
        [at, error],
      ],
      color,
      strong: true,
      label: strings.jumps(signed(by)),
      side: 'right',
    }));
}

/** Rounded, so that the band does not flicker between two clocks with nearly equal errors. */
function largestError({ course }: ClockTrack): number {
  return Number(course.reduce((most, { error }) => Math.max(most, Math.abs(error)), 0).toPrecision(2));
}

/** Uses the fault colour where true time is outside the band. */
function bandElements(track: ClockTrack, color: string, label: string): readonly XyElement[] {
  const stretches: BandPiece[][] = [];
  for (const piece of bandOf(track)) {
    if (stretches.at(-1)?.[0]?.holds !== piece.holds) stretches.push([]);
    stretches.at(-1)?.push(piece);
  }
  return stretches.map((pieces, index) => {
    const edge = (side: 'low' | 'high') =>
      pieces.flatMap((piece): Pair[] => [
        [piece.from, piece[side][0]],
        [piece.to, piece[side][1]],
      ]);
    return {
      area: [...edge('low'), ...edge('high').reverse()],
      color: pieces[0]?.holds ? color : 'fault',
      label: index === stretches.length - 1 ? label : undefined,
      side: 'below',
    };
  });
}
