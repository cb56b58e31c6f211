/** What a message carries by the number of processes: a vector against Lamport's one counter. */

import { scaleBand, scaleLinear } from 'd3';
import marks from '../../views/figure/marks.module.css';
import { Note, Panel, Reading, swatch } from '../../views/figure/parts.ts';

/** Of one counter, as an unsigned 32-bit number. */
const COUNTER_BYTES = 4;
const MOST = 9;
/** Room above the bars and below them, px. */
const EDGE = 28;

interface GrowthProps {
  /** Processes of this run. */
  readonly count: number;
  /** Messages sent so far. */
  readonly sent: number;
}

export function Growth({ count, sent }: GrowthProps) {
  const most = Math.max(MOST, count);
  const counts = Array.from({ length: most - 1 }, (_, index) => index + 2);
  const bytes = count * COUNTER_BYTES;
  const total = (each: number) => String(sent * each).replace(/\B(?=(\d{3})+$)/g, ',');
  return (
    <Panel
      label={`With ${count} processes a message carries ${bytes} bytes of vector; Lamport’s clock needs ${COUNTER_BYTES}, whatever the number.`}
      least={150}
      usual={{ width: 620, height: 260 }}
      legend={[
        swatch(`vectors: ${total(bytes)} bytes in ${sent} messages so far`, marks.belief),
        swatch(`Lamport’s clock: ${total(COUNTER_BYTES)} bytes`, marks.truth, 'line'),
      ]}
    >
      {({ width, height }) => {
        const x = scaleBand(counts, [0, width]).padding(0.3);
        const y = scaleLinear([0, most], [height - EDGE, EDGE + 16]);
        return (
          <>
            <Note x={14} y={18}>
              bytes in a message, by the number of processes
            </Note>
            {counts.map((one) => (
              <g key={one} transform={`translate(${(x(one) ?? 0) + x.bandwidth() / 2} 0)`} textAnchor="middle">
                <rect
                  x={-x.bandwidth() / 2}
                  y={y(one)}
                  width={x.bandwidth()}
                  height={y(0) - y(one)}
                  className={one === count ? marks.belief : marks.room}
                />
                <Reading y={y(one) - 5}>{one * COUNTER_BYTES}</Reading>
                <Note y={y(0) + 18}>{one}</Note>
              </g>
            ))}
            <path className={marks.truth} d={`M8 ${y(1)}H${width - 8}`} />
          </>
        );
      }}
    </Panel>
  );
}
