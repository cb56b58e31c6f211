/** When the lease ends if nobody renews it, and how each renewal has pushed that end further. */

import { timeText } from '../../base/words.ts';
import { epochClass } from '../../marks/epoch-colour.ts';
import marks from '../../views/figure/marks.module.css';
import { Label } from '../../views/figure/parts.ts';
import { type TimeScale, xOf } from '../../views/ui/scale.ts';
import styles from './figures.module.css';
import type { Ownership, Renewal } from './ownership.ts';

/** What is said beside the end, px. */
const WORDS = 150;

interface RenewalsProps {
  readonly ownership: Ownership;
  readonly now: number;
  readonly scale: TimeScale;
  readonly row: number;
}

export function Renewals({ ownership: { granted, renewals, expiresAt }, now, scale, row }: RenewalsProps) {
  const last = granted.at(-1);
  const runs = last !== undefined && last.until >= now && expiresAt > now;
  const latest = renewals.at(-1);
  const isRenewed = latest?.token === last?.token;
  const [x, end] = [xOf(scale, now), xOf(scale, expiresAt)];
  return (
    <>
      {renewals.map((renewal) => (
        <Arc key={renewal.event} renewal={renewal} scale={scale} top={row * 0.2} latest={runs && renewal === latest} />
      ))}
      {runs && (
        <g className={epochClass(last.token)}>
          <rect x={x} y={row * 0.2} width={end - x} height={row * 0.6} rx={5} className={styles.remaining} />
          {scale.width - end > WORDS && (
            <Label x={end + 8} y={row / 2 + 5} size={14} ink="epoch" halo>
              {`${isRenewed ? 'renewed until' : 'until'} ${timeText(expiresAt, 1)}`}
            </Label>
          )}
        </g>
      )}
    </>
  );
}

interface ArcProps {
  readonly renewal: Renewal;
  readonly scale: TimeScale;
  /** Upper edge of the bar, px. */
  readonly top: number;
  readonly latest: boolean;
}

/** From the renewal to the end that it gave the lease. */
function Arc({ renewal: { at, until, token }, scale, top, latest }: ArcProps) {
  const [from, to] = [xOf(scale, at), xOf(scale, until)];
  // A curve reaches three quarters of the way to the points that pull it.
  const pull = top - ((top - 3) * 4) / 3;
  return (
    <g className={`${epochClass(token)} ${latest ? styles.renewal : styles.renewedBefore}`}>
      <path d={`M${from} ${top}C${from} ${pull} ${to} ${pull} ${to} ${top}`} />
      <circle cx={from} cy={top} r={4} />
      {latest && <path className={marks.epoch} d={`M${to} ${top}l-5 -8h10z`} />}
    </g>
  );
}
