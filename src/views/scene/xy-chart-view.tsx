/** A chart outside a scene. A press on it moves the playhead. */
import { type PointerEvent, useRef } from 'react';
import { clamp } from '../../core/base/geometry.ts';
import type { Pair, XyChart } from '../../core/scene/xy-chart.ts';
import { drawPanel } from '../../draw/scene/xy-chart/panel.ts';
import { FONTS } from '../../draw/text.ts';
import { drawn } from '../shapes.tsx';
import { pointIn } from '../ui/on-screen.ts';
import { useSize } from '../ui/use-size.ts';

interface XyChartViewProps {
  /** The chart as a sentence, for a screen reader. */
  readonly label: string;
  readonly chart: XyChart;
  /** The highest x and y. Both axes start at 0. */
  readonly corner: Pair;
  readonly onSeek: (x: number) => void;
  /** px */
  readonly height: number;
}

const MARGINS = { left: 48, right: 8, hasXAxis: true, noteLength: 0 };

export function XyChartView({ label, chart, corner: [right, top], onSeek, height }: XyChartViewProps) {
  const figure = useRef<HTMLElement>(null);
  const box = { x: 0, y: 0, width: useSize(figure)?.width ?? 0, height };
  const fonts = { label: FONTS.strong, axis: FONTS.label };
  const { area, ground, labels } = drawPanel(
    { ...MARGINS, chart, box, xRange: [0, right], yRange: [0, top] },
    fonts,
    String,
  );
  const seek = (event: PointerEvent<SVGSVGElement>) => {
    if (event.buttons % 2 === 1)
      onSeek(right * clamp((pointIn(event.currentTarget, event).x - area.x) / area.width, 0, 1));
  };
  return (
    <figure ref={figure}>
      <svg width="100%" height={height} role="img" aria-label={label} onPointerDown={seek} onPointerMove={seek}>
        {drawn([...ground, ...labels])}
      </svg>
    </figure>
  );
}
