/** A button for each step of a lesson. */
import * as strings from '#strings/lessons.ts';
import { goToStep } from '../lessons/lessons.ts';
import { questionsIn } from '../lessons/reveal.ts';
import { useRevealDialog } from '../lessons/reveal-warning.tsx';
import styles from './story.module.css';

/** More steps have no room for a dot each. */
const MAX_DOTS = 16;

export function StepDots({ count, current }: { readonly count: number; readonly current: number }) {
  const { confirm, dialog } = useRevealDialog();
  if (count > MAX_DOTS) return null;
  return (
    <nav className={styles.dots} aria-label={strings.steps}>
      {Array.from({ length: count }, (_, step) => step).map((step) => (
        <button
          key={step}
          type="button"
          aria-label={strings.stepOf(step + 1, count)}
          aria-current={step === current ? 'step' : undefined}
          data-reached={step <= current}
          onClick={() => confirm(questionsIn(current, step), () => goToStep(step))}
        />
      ))}
      {dialog}
    </nav>
  );
}
