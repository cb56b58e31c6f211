/** On a phone, leads from the picture to the things to try. It stands out once the run has reached its outcome. */
import { ArrowDown } from 'lucide-react';
import * as strings from '#strings/guide.ts';
import { useWithPlayhead } from '../../document/session/session.ts';
import styles from './column.module.css';

export function TriesButton() {
  const hasEnded = useWithPlayhead(
    ({ chapter, cursor }) => cursor >= (chapter?.moments.at(-1)?.at ?? Number.POSITIVE_INFINITY),
  );
  const show = () => document.querySelector('[data-answer-room]')?.scrollIntoView({ block: 'nearest' });
  return (
    <button type="button" className={styles.toTries} data-ended={hasEnded} onClick={show}>
      {strings.thingsToTry}
      <ArrowDown size={15} aria-hidden="true" />
    </button>
  );
}
