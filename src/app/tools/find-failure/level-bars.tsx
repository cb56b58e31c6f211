/** A histogram of states by depth, for searches with too many states for a map. */
import { LOCALE } from '#language';
import * as strings from '#strings/explore.ts';
import controls from '../../../views/ui/controls.module.css';
import styles from './state-map.module.css';

export function LevelBars({ levels }: { readonly levels: readonly number[] }) {
  const peak = Math.max(...levels);
  const summary = strings.thePeakIsAt(peak.toLocaleString(LOCALE), levels.indexOf(peak));
  return (
    <figure className={styles.map}>
      <figcaption className={controls.hint}>
        {strings.statesByStep}. {summary}
      </figcaption>
      <div className={styles.bars} role="img" aria-label={summary}>
        {levels.map((count, level) => (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: a level is its index
            key={level}
            className={styles.bar}
            title={`${strings.stepsFromTheStart(level)}: ${count.toLocaleString(LOCALE)}`}
            style={{ height: `${(count / peak) * 100}%` }}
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
