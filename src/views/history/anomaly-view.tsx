/** An anomaly of transactions: its name and its cycle. It takes the width that it is given and the height that it needs. */
import { useMemo, useRef } from 'react';
import * as strings from '#strings/transaction-checker.ts';
import { codeText } from '../../core/check/transactions/anomaly.ts';
import type { Anomaly } from '../../core/check/transactions/transaction.ts';
import { ANOMALY_TITLES, drawAnomaly } from '../../draw/scene/elements/anomaly.ts';
import { drawn } from '../shapes.tsx';
import { useSize } from '../ui/use-size.ts';
import styles from './anomaly-view.module.css';

export function AnomalyView({ anomaly }: { readonly anomaly: Anomaly }) {
  const box = useRef<HTMLElement>(null);
  const width = useSize(box)?.width;
  const drawing = useMemo(() => (width ? drawAnomaly(anomaly, width) : undefined), [anomaly, width]);
  return (
    <figure ref={box} className={styles.figure} data-anomaly={anomaly.code}>
      <figcaption>
        <strong>{ANOMALY_TITLES[anomaly.name]}</strong>
        {codeText(anomaly)}
        {anomaly.dependencies.length > 1 && <span> {strings.arrowMeans}</span>}
      </figcaption>
      {drawing && (
        <svg
          viewBox={`0 0 ${drawing.width} ${drawing.height}`}
          width={drawing.width}
          height={drawing.height}
          role="img"
          aria-label={anomaly.explanation.join(' ')}
          strokeLinecap="round"
          strokeLinejoin="round"
        >
          {drawn(drawing.shapes)}
        </svg>
      )}
    </figure>
  );
}
