/** Shapes over the whole lane area of the timeline. */
import { memo, type SVGProps } from 'react';
import type { Shape } from '../../../draw/shapes.ts';
import { drawn } from '../../shapes.tsx';
import styles from '../timeline.module.css';

export const ShapeLayer = memo(function ShapeLayer({
  shapes,
  children,
  ...rest
}: { readonly shapes: readonly Shape[] } & SVGProps<SVGSVGElement>) {
  return (
    <svg className={styles.overlay} width="100%" height="100%" strokeLinecap="round" aria-hidden="true" {...rest}>
      {drawn(shapes)}
      {children}
    </svg>
  );
});
