/** Freehand drawing over the presentation. It is cleared when the step changes or the pen is switched off. */

import { type PointerEvent, useState } from 'react';
import * as strings from '#strings/presenter.ts';
import { useDrag } from '../../../views/ui/use-drag.ts';
import styles from './presenter.module.css';

export function Pen() {
  const [lines, setLines] = useState<readonly string[]>([]);
  const at = ({ nativeEvent: { offsetX, offsetY } }: PointerEvent) => `${Math.round(offsetX)} ${Math.round(offsetY)}`;
  const { handlers } = useDrag({
    grab: (event) => {
      const place = at(event);
      // A zero-length line draws a dot.
      setLines((drawn) => [...drawn, `M${place}L${place}`]);
      return lines.length;
    },
    onMove: (held, _, event) => {
      const place = at(event);
      setLines((drawn) => drawn.map((line, index) => (index === held ? `${line}L${place}` : line)));
    },
  });
  return (
    <svg className={styles.pen} role="img" aria-label={strings.whatWasDrawn} {...handlers}>
      {lines.map((line, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines are only added
        <path key={index} d={line} />
      ))}
    </svg>
  );
}
