/** The votes that a candidate needs, as places in a row: each holds the name of who voted for it. */
import { fitName } from './fit-name.ts';
import styles from './vote-slots.module.css';

export interface VoteSlotsProps {
  readonly x: number;
  readonly y: number;
  readonly granted: readonly string[];
  readonly needed: number;
}

const SLOT = { narrowest: 26, widest: 62, height: 18, gap: 4, font: 11.5 };

type Votes = Pick<VoteSlotsProps, 'granted' | 'needed'>;

/** Width of the whole row, px. */
export function slotsWidth({ granted, needed }: Votes): number {
  return Math.max(granted.length, needed) * (slotWidth(granted) + SLOT.gap) - SLOT.gap;
}

/** All are as wide as the longest name needs. */
function slotWidth(granted: Votes['granted']): number {
  return Math.min(SLOT.widest, Math.max(SLOT.narrowest, ...granted.map(({ length }) => length * 8)));
}

export function VoteSlots({ x, y, granted, needed }: VoteSlotsProps) {
  const count = Math.max(granted.length, needed);
  const width = slotWidth(granted);
  const left = x - slotsWidth({ granted, needed }) / 2;
  return Array.from({ length: count }, (_, index) => {
    const voter = granted[index];
    const { text, size } = fitName(voter ?? '', width - 5, SLOT.font);
    return (
      <g
        // A new vote is a new mark: it stands out for a moment.
        key={voter ?? index}
        className={voter === undefined ? styles.open : styles.granted}
        transform={`translate(${left + index * (width + SLOT.gap)} ${y - SLOT.height / 2})`}
      >
        <rect width={width} height={SLOT.height} rx={5} />
        {voter !== undefined && (
          <text x={width / 2} y={13} fontSize={size}>
            {text}
          </text>
        )}
      </g>
    );
  });
}
