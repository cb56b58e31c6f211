/** More states than a map can show: how many there are at each distance from the start. */
import { LOCALE } from '#language';
import * as strings from '#strings/explore.ts';
import controls from '../../views/ui/controls.module.css';
import styles from './state-map.module.css';

export function LevelBars({ levels }: { readonly levels: readonly number[] }) {
  const most = Math.max(...levels);
  const says = strings.thePeakIsAt(most.toLocaleString(LOCALE), levels.indexOf(most));
  return (
    <figure className={styles.map}>
      <figcaption className={controls.hint}>
        {strings.statesByStep}. {says}
      </figcaption>
      <div className={styles.bars} role="img" aria-label={says}>
        {levels.map((count, level) => (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: a level is its index
            key={level}
            className={styles.bar}
            title={`${strings.stepsFromTheStart(level)}: ${count.toLocaleString(LOCALE)}`}
            style={{ height: `${(count / most) * 100}%` }}
          />
        ))}
      </div>
      <div className={styles.ends}>
        <span>{strings.start}</span>
        <span>{strings.stepsFromTheStart(levels.length - 1)}</span>
      </div>
    </figure>
  );
}
