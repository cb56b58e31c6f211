/** Names the events that are concurrent with a pressed one. */
import * as strings from '#strings/diagram.ts';
import { concurrentDots } from '../../../draw/diagram/space-time/concurrent-dots.ts';
import { handlesOf } from '../../../views/diagram/parts.ts';
import styles from './diagram.module.css';
import { useDiagram } from './use-diagram.ts';

export function ConcurrentEvents({ index }: { readonly index: number }) {
  const { run, layout, sheet } = useDiagram();
  if (layout === undefined || sheet === undefined || layout.dots[index]?.isCrash) return null;
  const dots = concurrentDots(run, layout, index);
  if (dots.length === 0) return <p className={styles.concurrent}>{strings.noneConcurrent}</p>;
  const wordsAt = (dot: number) => layout.arrows.find(({ from, to }) => from === dot || to === dot)?.words?.text;
  return (
    <details className={styles.concurrent}>
      <summary>{strings.concurrentWith(dots.length)}</summary>
      <ul>
        {handlesOf(layout)
          .filter((one) => one.of === 'dot' && dots.includes(one.index))
          .map((one) => (
            <li key={one.index}>{[one.name, wordsAt(one.index)].filter(Boolean).join(': ')}</li>
          ))}
      </ul>
    </details>
  );
}
