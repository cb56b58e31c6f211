/** On a phone, leads from the picture to the guide below it. It stands out once the run has reached its outcome. */
import { ArrowDown } from 'lucide-react';
import { flushSync } from 'react-dom';
import * as strings from '#strings/guide.ts';
import { useCursor, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { revealAside } from '../../player/picture/reveal-aside.ts';
import styles from './workbench.module.css';

export function TriesButton() {
  const last = useSession((state) => state.chapter?.moments.at(-1));
  const hasEnded = useCursor() >= (last?.at ?? Number.POSITIVE_INFINITY);
  const showGuide = () => {
    flushSync(() => useUi.setState({ tab: 'guide' }));
    revealAside();
  };
  return (
    <button type="button" className={styles.toTries} data-ended={hasEnded} onClick={showGuide}>
      {hasEnded ? strings.tryAChange : strings.thingsToTry}
      <ArrowDown size={15} aria-hidden="true" />
    </button>
  );
}
