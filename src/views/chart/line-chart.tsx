/**
 * A small line chart with axes, for panels: lines told apart by colour and dash, lines of reference with their names,
 * the playhead where the horizontal axis is time. Plain values in; it computes nothing but places.
 */

import { type PointerEvent, useId, useRef } from 'react';
import * as strings from '#strings/figures.ts';
import { dotPath } from '../../marks/arrow.ts';
import { swatch } from '../figure/swatch.tsx';
import { Legend } from '../ui/legend.tsx';
import { pointIn } from '../ui/on-screen.ts';
import { useSize } from '../ui/use-size.ts';
import styles from './line-chart.module.css';
import { type ChartAxis, linePath, type PlotArea, type Point, plotArea } from './plot-area.ts';

/** Colour and dash of a line, in the order in which they are easiest to tell apart. */
export type LineLook = 'first' | 'second' | 'third' | 'fourth' | 'fifth' | 'sixth';

export interface ChartLine {
  readonly id: string;
  readonly title: string;
  readonly look: LineLook;
  /** In order of x. */
  readonly points: readonly Point[];
  /** Each value holds until the next point. */
  readonly stepped?: boolean;
  /** A dot on a stem for each value and no line; those after the playhead are faint. */
  readonly dotted?: boolean;
}

/** A value that something is held against: a threshold, a capacity, the setting of this run. */
export interface Reference {
  readonly id: string;
  readonly axis: 'x' | 'y';
  readonly value: number;
  readonly title: string;
}

export interface LineChartProps {
  /** What the chart shows, as a sentence for those who do not see it. */
  readonly label: string;
  readonly x: ChartAxis;
  readonly y: ChartAxis;
  readonly lines: readonly ChartLine[];
  readonly references?: readonly Reference[];
  /** A value of x. */
  readonly playhead?: number;
  /** Pressing the chart tells the value of x there. */
  readonly onSeek?: (x: number) => void;
  /** px */
  readonly height?: number;
}

const HEIGHT = 180;
/** Radius in the key and in the chart, px. */
const DOT = 5;

export function LineChart(props: LineChartProps) {
  const place = useRef<HTMLDivElement>(null);
  const size = useSize(place);
  const { lines, height = HEIGHT } = props;
  return (
    <figure>
      {lines.length > 1 && <Legend label={strings.legend} entries={lines.map(entryOf)} className={styles.key} />}
      <div ref={place} className={styles.place} style={{ height }}>
        {size !== undefined && size.width > 0 && <Picture {...props} width={size.width} height={height} />}
      </div>
    </figure>
  );
}

function entryOf({ title, look, dotted }: ChartLine) {
  return swatch(title, `${dotted ? styles.dot : styles.line} ${styles[look]}`, dotted ? 'dot' : 'line');
}

type PictureProps = LineChartProps & { readonly width: number; readonly height: number };

function Picture({ label, x, y, lines, references = [], playhead, onSeek, width, height }: PictureProps) {
  const clip = useId();
  const area = plotArea(x, y, width, height);
  const seek = (event: PointerEvent<SVGSVGElement>) => {
    if (event.buttons % 2 === 0) return;
    onSeek?.(area.valueAt(pointIn(event.currentTarget, event).x));
  };
  const reading = onSeek === undefined ? {} : { onPointerDown: seek, onPointerMove: seek, className: styles.seekable };
  return (
    <svg role="img" aria-label={label} width={width} height={height} {...reading}>
      <clipPath id={clip}>
        <rect x={area.left} y={area.top} width={area.right - area.left} height={area.bottom - area.top} />
      </clipPath>
      <Axes area={area} x={x} y={y} height={height} />
      <g clipPath={`url(#${clip})`}>
        {lines.map((line) =>
          line.dotted ? (
            <Dots key={line.id} line={line} area={area} now={playhead} />
          ) : (
            <path
              key={line.id}
              className={`${styles.line} ${styles[line.look]}`}
              d={linePath(line.points, area, line.stepped ?? false)}
            />
          ),
        )}
      </g>
      {references.map((reference) => (
        <ReferenceLine key={reference.id} reference={reference} area={area} />
      ))}
      {playhead !== undefined && playhead >= x.domain[0] && playhead <= x.domain[1] && (
        <path className={styles.playhead} d={`M${area.x(playhead).toFixed(1)} ${area.top}V${area.bottom}`} />
      )}
    </svg>
  );
}

interface DotsProps {
  readonly line: ChartLine;
  readonly area: PlotArea;
  readonly now: number | undefined;
}

/** Two paths for those that are past and two for those to come, however many there are. */
function Dots({ line: { look, points }, area, now = Number.POSITIVE_INFINITY }: DotsProps) {
  const draw = (some: readonly Point[], opacity?: number) => {
    const places = some.map(([x, y]) => [area.x(x), area.y(y)] as const);
    const stems = places.map(([x, y]) => `M${x.toFixed(1)} ${area.bottom}V${y.toFixed(1)}`);
    return (
      <g opacity={opacity}>
        <path className={styles.stem} d={stems.join('')} />
        <path d={dotPath(places.flat(), DOT)} />
      </g>
    );
  };
  return (
    <g className={`${styles.dot} ${styles[look]}`}>
      {draw(points.filter(([x]) => x <= now))}
      {draw(
        points.filter(([x]) => x > now),
        0.35,
      )}
    </g>
  );
}

function Axes({ area, x, y, height }: Pick<PictureProps, 'x' | 'y' | 'height'> & { readonly area: PlotArea }) {
  return (
    <g>
      <text className={styles.title} x={4} y={13}>
        {y.title}
      </text>
      {area.yTicks.map(({ value, position, text }) => (
        <g key={value}>
          <path className={styles.grid} d={`M${area.left} ${position.toFixed(1)}H${area.right}`} />
          <text className={styles.tick} x={area.left - 6} y={position + 4} textAnchor="end">
            {text}
          </text>
        </g>
      ))}
      {area.xTicks.map(({ value, position, text }) => (
        <g key={value}>
          <path className={styles.notch} d={`M${position.toFixed(1)} ${area.bottom}v4`} />
          <text className={styles.tick} x={position} y={area.bottom + 16} textAnchor="middle">
            {text}
          </text>
        </g>
      ))}
      <path className={styles.base} d={`M${area.left} ${area.bottom}H${area.right}`} />
      <text className={styles.title} x={area.right} y={height - 5} textAnchor="end">
        {x.title}
      </text>
    </g>
  );
}

function ReferenceLine({ reference: { axis, value, title }, area }: { reference: Reference; area: PlotArea }) {
  const place = axis === 'x' ? area.x(value) : area.y(value);
  const inside = axis === 'x' ? place >= area.left && place <= area.right : place >= area.top && place <= area.bottom;
  if (!inside) return null;
  if (axis === 'y')
    return (
      <g>
        <path className={styles.reference} d={`M${area.left} ${place.toFixed(1)}H${area.right}`} />
        <text className={styles.name} x={area.right - 2} y={place - 4} textAnchor="end">
          {title}
        </text>
      </g>
    );
  const late = place > (area.left + area.right) / 2;
  return (
    <g>
      <path className={styles.reference} d={`M${place.toFixed(1)} ${area.top}V${area.bottom}`} />
      <text className={styles.name} x={place + (late ? -4 : 4)} y={area.top + 10} textAnchor={late ? 'end' : 'start'}>
        {title}
      </text>
    </g>
  );
}
