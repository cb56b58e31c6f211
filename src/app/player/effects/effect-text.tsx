/** An effect in words, with its verdict first. A press shows its path. */

import { ChevronRight } from 'lucide-react';
import * as strings from '#strings/effect-labels.ts';
import { RATING_WORDS, ratingOf } from '../../../story/effects/rating.ts';
import { session } from '../../document/session/session.ts';
import { type Answer, closePath, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { type Extent, summaryOf } from './effect-summary.ts';
import styles from './effects.module.css';

interface EffectTextProps {
  readonly answer: Answer;
  readonly title?: string;
  /** It stands nearby, so its sentences are not repeated. */
  readonly outcome?: string | undefined;
  readonly extent?: Extent;
}

export function EffectText({ answer, title = answer.label, outcome = '', extent = 'cause' }: EffectTextProps) {
  const named = useNames();
  const hasPath = answer.path.length > 0;
  const needsSentence = extent === 'verdict' && !ratingOf(answer.verdict, answer.endsWell);
  const Tag = hasPath ? 'button' : 'span';
  const press = { type: 'button', onClick: () => showPath(answer) } as const;
  return (
    <Tag className={styles.effect} data-testid="effect" {...(hasPath && press)}>
      <Verdict {...answer} label={title} /> {named(summaryOf(answer, outcome, needsSentence ? 'result' : extent))}{' '}
      {hasPath && (
        <span className={styles.show}>
          {strings.showPath}
          <ChevronRight size={14} aria-hidden="true" />
        </span>
      )}
    </Tag>
  );
}

export function Verdict({ label, verdict, endsWell }: Answer) {
  const rating = ratingOf(verdict, endsWell);
  return (
    <strong>
      {label}:{' '}
      <span className={styles.verdict} data-effect={rating}>
        {rating && `${RATING_WORDS[rating]}.`}
      </span>
    </strong>
  );
}

/** Its events belong to this run, so any other run closes it, as does playing. */
function showPath(path: Answer): void {
  session.play(false);
  session.setState({ selection: undefined, notice: undefined });
  useUi.setState({ path, popover: undefined });
  const stop = session.subscribe(({ simulation, playing }, before) => {
    if (simulation === before.simulation && !playing) return;
    stop();
    closePath();
  });
}
