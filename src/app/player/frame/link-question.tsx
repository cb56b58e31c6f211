/** The question of the link that opened the run, above the sentence. */
import { X } from 'lucide-react';
import { closeThisNote } from '#strings/banner.ts';
import { showTheResult } from '#strings/guess.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { closeLinkQuestion, useLinkQuestion } from '../../document/session/link-question.ts';
import { session, useSession } from '../../document/session/session.ts';
import styles from './link-question.module.css';

export function LinkQuestion() {
  const { question } = useLinkQuestion();
  const isOpen = useSession((state) => state.isAsked);
  // One button for both jobs, so that the focus stays.
  return (
    <div className={styles.question} data-testid="link-question">
      <p>{question}</p>
      <Button
        className={classes(!isOpen && controls.plain, !isOpen && controls.icon)}
        aria-label={isOpen ? undefined : closeThisNote}
        onClick={isOpen ? goToResult : closeLinkQuestion}
      >
        {isOpen ? showTheResult : <X size={15} aria-hidden="true" />}
      </Button>
    </div>
  );
}

function goToResult(): void {
  session.showResult();
  session.showEnd();
}
