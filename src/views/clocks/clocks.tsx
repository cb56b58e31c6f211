/** All clocks in one picture: how far each is from true time, and around it what its process believes. */

import { line, scaleLinear } from 'd3';
import { useMemo } from 'react';
import * as strings from '#strings/figures.ts';
import { epochClass } from '../../marks/epoch-colour.ts';
import type { TrueTime } from '../../sim/scenario.ts';
import type { ProcessState } from '../../sim/world.ts';
import marks from '../figure/marks.module.css';
import { type FigureProps, Label, Note, Panel, Phrase, pageAt, spaced } from '../figure/parts.ts';
import { ticksOf, timeScale, xOf } from '../ui/scale.ts';
import {
  amount,
  type BandPiece,
  bandOf,
  type ClockMark,
  type ClockTrack,
  errorRange,
  figure,
  partOf,
  signed,
} from './clock-track.ts';
import styles from './clocks.module.css';
import { courseOf, pointAt } from './course.ts';

/** What a process believes of its clock, and what happened on it; left out: nothing. */
export type ClockDescription = Partial<Pick<ClockTrack, 'certainty' | 'marks'>>;

/** The run up to the end of what is in view, and where that begins. */
export type ClockView = FigureProps & { readonly since: TrueTime };

export interface ClocksProps extends FigureProps {
  readonly describe: (process: ProcessState, props: ClockView, course: ClockTrack['course']) => ClockDescription;
}

/** Room for the scale on the left, the clocks' names on the right, the times below, px. */
const SCALE = 84;
const NAMES = 150;
const AXIS = 26;
/** So much of a long run is in view, µs. */
const SPAN = 60_000_000;
/** Of more clocks less time and fewer signs are shown. */
const FEW = 5;
/** Lines of text closer than this touch, px. */
const APART = 19;
/** Hues that are easy to tell apart, by process. */
const HUES = [5, 4, 3, 2, 7, 6, 1];

export function Clocks({ describe, ...props }: ClocksProps) {
  const { world, trace, scenario } = props;
  const { duration } = scenario;
  const crowding = Math.ceil(scenario.processes.length / FEW);
  const { from, to } = pageAt(world.at, duration, SPAN / crowding);
  // What comes later counts too, beliefs with it: the scale stays while the run plays.
  // biome-ignore lint/correctness/useExhaustiveDependencies: what is in view is the same at each of its moments
  const whole = useMemo(
    () =>
      tracksOf({ ...props, since: from, world: { ...world, at: to, events: trace.countAt(to) } }, describe).map(
        (track) => partOf(track, from, to),
      ),
    [trace, from, to, describe],
  );
  const tracks = whole.map((track) => partOf(track, from, world.at));
  const range = useMemo(() => errorRange(whole), [whole]);
  return (
    <Panel label={tracks.map(inWords).join('. ')} least={130}>
      {({ width, height }) => {
        const time = timeScale({ from, to }, width - SCALE - NAMES);
        const x = (at: number) => SCALE + xOf(time, at);
        const y = scaleLinear()
          .domain(range)
          .range([height - AXIS, 10]);
        const places = spread(
          tracks.map(({ course }) => y(course.at(-1)?.error ?? 0)),
          height - AXIS,
        );
        return (
          <>
            {apart(y.ticks(5), y).map((value) => (
              <Level key={value} value={value} y={y(value)} right={width - NAMES} />
            ))}
            {spaced(ticksOf(time, duration), ({ at }) => x(at), 60).map(({ at, text }) => (
              <Note key={at} x={x(at)} y={height - 7} size={14} anchor="middle" mono>
                {text}
              </Note>
            ))}
            {whole.map(({ process, course }, place) => (
              <g key={process} className={epochClass(hueOf(place))}>
                <path
                  className={styles.ahead}
                  d={`M${course.map((point) => `${x(point.at)} ${y(point.error)}`).join('L')}`}
                />
              </g>
            ))}
            {tracks.map((track, place) => (
              <Clock
                key={track.process}
                {...{ track, x, y, crowding }}
                hue={hueOf(place)}
                label={places[place] ?? 0}
                now={world.at}
              />
            ))}
          </>
        );
      }}
    </Panel>
  );
}

/** One line of the scale; that of no error is true time. */
function Level({ value, y, right }: { readonly value: number; readonly y: number; readonly right: number }) {
  const place = { x: SCALE - 8, y: y + 5, anchor: 'end' } as const;
  return (
    <>
      <line className={value === 0 ? styles.truth : marks.rule} x1={SCALE} x2={right} y1={y} y2={y} />
      {value === 0 ? (
        <Label {...place}>{strings.trueTime}</Label>
      ) : (
        <Note {...place} size={14} mono>
          {figure(value)}
        </Note>
      )}
    </>
  );
}

function hueOf(place: number): number {
  return HUES[place % HUES.length] ?? 0;
}

/** Every clock up to the moment of the world. */
function tracksOf(props: ClockView, describe: ClocksProps['describe']): readonly ClockTrack[] {
  const { world, trace } = props;
  return world.processes.flatMap((process): readonly ClockTrack[] => {
    if (process.client) return [];
    const course = courseOf(trace, process.id, world.at, props.since);
    return [{ process: process.id, course, certainty: [], marks: [], ...describe(process, props, course) }];
  });
}

type Scale = (value: number) => number;

interface ClockProps {
  readonly track: ClockTrack;
  readonly hue: number;
  readonly crowding: number;
  /** Height of its name, px. */
  readonly label: number;
  readonly now: TrueTime;
  readonly x: Scale;
  readonly y: Scale;
}

function Clock({ track, hue, crowding, label, now, x, y }: ClockProps) {
  const { error, half } = lastOf(track);
  const wrong = half !== undefined && Math.abs(error) > half;
  const path = line<{ at: number; error: number }>(
    (point) => x(point.at),
    (point) => y(point.error),
  );
  return (
    <g className={epochClass(hue)}>
      <Band pieces={bandOf(track)} x={x} y={y} />
      <path className={styles.reading} d={path(track.course) ?? ''} />
      {spaced(
        track.marks,
        ({ at }) => x(at),
        12 * crowding,
        ({ kind }) => kind,
      ).map((mark) => (
        <g
          key={`${mark.kind}/${mark.at}`}
          className={mark.kind === 'early' || mark.kind === 'late' ? marks.fault : marks.epoch}
        >
          <title>{mark.title}</title>
          <path d={signOf(mark.kind, x(mark.at), y(pointAt(track.course, mark.at).error))} />
        </g>
      ))}
      <circle className={marks.epoch} cx={x(now)} cy={y(error)} r={6} />
      <rect className={styles.ground} x={x(now) + 9} width={NAMES - 12} y={label - 9} height={APART} />
      <Label x={x(now) + 12} y={label + 5} size={18} halo>
        {track.process}{' '}
        <Phrase size={16} mono ink={wrong ? 'fault' : 'plain'}>
          {signed(error)}
        </Phrase>
      </Label>
    </g>
  );
}

/** One shape where true time is within the belief, one where it is not. */
function Band({ pieces, x, y }: { readonly pieces: readonly BandPiece[]; readonly x: Scale; readonly y: Scale }) {
  const point = (at: number, error: number) => `${x(at).toFixed(1)} ${Math.round(y(error))}`;
  const shape = (holds: boolean) =>
    pieces
      .filter((piece) => piece.holds === holds)
      .map(
        ({ from, to, low, high }) =>
          `M${point(from, low[0])} ${point(to, low[1])} ${point(to, high[1])} ${point(from, high[0])}z`,
      )
      .join('');
  return (
    <>
      <path className={styles.band} d={shape(true)} />
      <path className={styles.missed} d={shape(false)} />
    </>
  );
}

/** Early points back, late points on, what came on time is a dot. */
function signOf(kind: ClockMark['kind'], x: number, y: number): string {
  switch (kind) {
    case 'early':
      return `M${x - 10} ${y}l10 -7v14z`;
    case 'late':
      return `M${x + 10} ${y}l-10 -7v14z`;
    case 'corrected':
      return `M${x} ${y - 6}l5 6l-5 6l-5 -6z`;
    case 'on-time':
      return `M${x - 3} ${y}a3 3 0 1 0 6 0a3 3 0 1 0 -6 0z`;
  }
}

/** Values of the scale whose texts do not touch; true time is always one of them. */
function apart(ticks: readonly number[], y: Scale): readonly number[] {
  const kept = [0];
  for (const tick of ticks) if (kept.every((other) => Math.abs(y(other) - y(tick)) >= APART)) kept.push(tick);
  return kept;
}

/** Names beside the ends of their lines, pushed down where they would touch, and up again from the foot. */
function spread(wanted: readonly number[], foot: number): readonly number[] {
  const placed = [...wanted];
  const order = wanted.map((_, place) => place).sort((a, b) => (wanted[a] ?? 0) - (wanted[b] ?? 0) || a - b);
  let free = 0;
  for (const place of order) {
    placed[place] = Math.max(free, placed[place] ?? 0);
    free = (placed[place] ?? 0) + APART;
  }
  free = foot;
  for (const place of order.reverse()) {
    placed[place] = Math.min(free, placed[place] ?? 0);
    free = (placed[place] ?? 0) - APART;
  }
  return placed;
}

function lastOf({ course, certainty }: ClockTrack): { readonly error: number; readonly half: number | undefined } {
  return { error: course.at(-1)?.error ?? 0, half: certainty.at(-1)?.half };
}

function inWords(track: ClockTrack): string {
  const { error, half } = lastOf(track);
  const belief = half === undefined ? '' : strings.assumedError(amount(half));
  return strings.clockError(track.process, signed(error), belief);
}
