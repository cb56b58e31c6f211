/** An effect in words: what is to blame, the edit, and its moments. A press on a moment goes there. */

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { isNow, wasBefore } from '#strings/answer.ts';
import { couldNotLoad } from '#strings/controls.ts';
import * as strings from '#strings/effect-labels.ts';
import { timeText } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import { session, useSession } from '../../document/session/session.ts';
import { closePath, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { revealPicture } from '../picture/reveal-aside.ts';
import { Unbroken } from '../picture/unbroken.tsx';
import styles from './effects.module.css';
import { useEffectOf } from './use-effect-of.ts';

interface EffectTextProps {
  readonly effect: Effect;
  /** In place of the edit's name. */
  readonly title?: string;
  /** The outcome, which comes before the rows. */
  readonly children?: ReactNode;
}

export function EffectText({ effect, title = effect.name, children }: EffectTextProps) {
  const named = useNames();
  const { cause, text, moments, rows, pathFrom } = effect;
  return (
    <>
      <div className={styles.effect} data-testid="effect">
        {cause && (
          <p className={styles.cause}>
            <Unbroken text={named(cause)} />
          </p>
        )}
        <p>
          <Heading {...effect} name={title} /> <Unbroken text={named(text)} />{' '}
          {pathFrom && (
            <button type="button" className={styles.show} data-show-path onClick={() => showPath(effect)}>
              {strings.showPath}
              <ChevronRight size={14} aria-hidden="true" />
            </button>
          )}
        </p>
        {moments.length > 0 && <Moments moments={moments} />}
      </div>
      {children}
      {rows.map(({ name, before, now }) => (
        <p key={name + now} className={styles.row} data-testid="effect-row">
          {name && <span>{named(name)} </span>}
          <span>
            <Unbroken text={wasBefore(named(before))} />{' '}
            {now && (
              <span className={styles.now}>
                <Unbroken text={isNow(named(now))} />
              </span>
            )}
          </span>
        </p>
      ))}
    </>
  );
}

function Moments({ moments }: Pick<Effect, 'moments'>) {
  const named = useNames();
  const current = useSession(({ cursor }) => moments.findIndex(({ at }) => at === cursor));
  return (
    <ol className={styles.moments}>
      {moments.map(({ at, text }, index) => (
        <li key={at}>
          <button type="button" aria-current={index === current ? 'step' : undefined} onClick={() => goTo(at)}>
            <time>{timeText(at)}</time> <Unbroken text={named(text)} />
          </button>
        </li>
      ))}
    </ol>
  );
}

function goTo(at: TrueTime): void {
  closePath();
  useUi.setState({ popover: undefined });
  session.play(false);
  session.seek(at);
  revealPicture();
}

/** It stands below the name of these faults. */
export function EffectOfFaults({ faults }: { readonly faults: readonly number[] }) {
  const effect = useEffectOf(faults);
  return (
    effect && (
      <div className={styles.parts}>
        <EffectText effect={effect} title={strings.effect} />
      </div>
    )
  );
}

/** The edit's name, and its verdict unless moments stand in its place. */
export function Heading({ name, isStory, difference, verdict }: Effect) {
  return (
    <strong>
      <Unbroken text={name} />
      {isStory ? '.' : ': '}
      {!isStory && (
        <span className={styles.verdict} data-effect={difference}>
          {verdict}.
        </span>
      )}
    </strong>
  );
}

function showPath(effect: Effect): void {
  const { simulation } = session.getState();
  session.play(false);
  import('./open-path.ts').then(
    ({ openPath }) => openPath(simulation, effect),
    () => session.tell(couldNotLoad),
  );
}
