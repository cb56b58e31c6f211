/** Compare before any edit: it invites one, and offers related runs. */
import * as strings from '#strings/compare.ts';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { Button } from '../../base/controls/button.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { sideLink } from '../../player/picture/old-and-new.tsx';
import styles from './run-choice.module.css';
import { RunChoice } from './run-choice.tsx';

export function CompareOffer() {
  const run = useSession((state) => state.simulation);
  return (
    <section className={styles.offer} aria-label={strings.compare}>
      <strong role="status">{strings.changeOrChoose}</strong>
      <Button onClick={session.keepNew}>{strings.cancel}</Button>
      <RunChoice run={run} onChoose={(side) => location.assign(compareAddress(sideLink(run), side))} />
    </section>
  );
}
