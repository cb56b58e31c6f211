/** Lists the claims that the model checker checked, and everything that it did not try. */
import * as strings from '#strings/explore.ts';
import type { Coverage } from '../../analysis/verify/coverage.ts';
import styles from '../explore/explore-dialog.module.css';
import { useSession } from '../state/session.ts';

interface CoverageProps {
  readonly coverage: Coverage;
  /** Collapses both lists, which matter less when a violation was found. */
  readonly isFolded: boolean;
}

export function CoverageView({ coverage: { checked, leftAside, warnings }, isFolded }: CoverageProps) {
  const { monitors } = useSession((state) => state.simulation.protocol);
  const claims = checked.map((id) => monitors.find((monitor) => monitor.id === id)?.claim ?? id);
  return (
    <>
      {warnings.map((warning) => (
        <p key={warning} className={styles.warning}>
          {strings.warning(warning)}
        </p>
      ))}
      <List title={strings.checked} items={claims} isOpen={!isFolded && claims.length <= MAX_EXPANDED_CLAIMS} />
      <List title={strings.notTried} items={leftAside} isOpen={!isFolded} />
    </>
  );
}

/** More claims than these would push the states out of view. */
const MAX_EXPANDED_CLAIMS = 4;

interface ListProps {
  readonly title: string;
  readonly items: readonly string[];
  readonly isOpen: boolean;
}

function List({ title, items, isOpen }: ListProps) {
  return (
    <details className={styles.coverage} open={isOpen}>
      <summary>
        {title} ({items.length})
      </summary>
      <ul>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </details>
  );
}
