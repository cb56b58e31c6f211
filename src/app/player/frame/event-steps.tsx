/** The buttons that step from event to event, below a timeline. */

import { StepBack, StepForward } from 'lucide-react';
import * as strings from '#strings/workbench.ts';
import { stepEvent } from '../../../store/event-steps.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { session } from '../../document/session/session.ts';
import styles from './player.module.css';

export function EventSteps({ span }: { readonly span: TimeSpan | undefined }) {
  const step = (direction: 1 | -1, name: string) => ({
    'aria-label': name,
    title: name,
    onClick: () => stepEvent(session, direction, span),
  });
  return (
    <div className={styles.eventSteps}>
      <button type="button" {...step(-1, strings.previousEvent)}>
        <StepBack size={14} aria-hidden="true" />
      </button>
      <span aria-hidden="true">{strings.event}</span>
      <button type="button" {...step(1, strings.nextEvent)}>
        <StepForward size={14} aria-hidden="true" />
      </button>
    </div>
  );
}
