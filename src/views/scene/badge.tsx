/** A short label in an SVG pill, such as a clock's skew or a link's loss rate. */
import { FONTS, textWidth } from '../../draw/text.ts';
import styles from './badge.module.css';

export interface BadgeProps {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  /** `fault` marks an injected fault, and `note` plain information. */
  readonly look: 'clock' | 'fault' | 'note';
}

const FONT = 10.5;
const HEIGHT = 18;

/** Width of a badge with these words, px. */
export function badgeWidth(text: string): number {
  return textWidth(text, { ...FONTS.value, size: FONT }) + 14;
}

export function Badge({ x, y, text, look }: BadgeProps) {
  const width = badgeWidth(text);
  return (
    <g transform={`translate(${x} ${y})`} className={`${styles.badge} ${styles[look] ?? ''}`}>
      <rect x={-width / 2} y={-HEIGHT / 2} width={width} height={HEIGHT} rx={HEIGHT / 2} className={styles.pill} />
      <text y={FONT * 0.35} fontSize={FONT} className={styles.words}>
        {text}
      </text>
    </g>
  );
}
