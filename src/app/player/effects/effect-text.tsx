/** The parts of a result in words: the verdict, its reason, and what differs from the other run. */

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { beforeVerdict, isNow, withoutTheFault } from '#strings/answer.ts';
import { couldNotLoad } from '#strings/controls.ts';
import * as strings from '#strings/effect-labels.ts';
import { asSentence, joined } from '../../../core/base/words.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import type { Row } from '../../../story/effects/difference.ts';
import { session } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';
import { Unbroken } from '../picture/unbroken.tsx';
import styles from './effects.module.css';
import { useEffectOf } from './use-effect-of.ts';

/** It stands below the name of these faults. */
export function EffectOfFaults({ faults }: { readonly faults: readonly number[] }) {
  const effect = useEffectOf(faults);
  const named = useNames();
  return (
    effect && (
      <div className={styles.parts}>
        <p data-testid="effect">
          <Heading effect={effect}>{strings.effect}</Heading>{' '}
          <Unbroken text={named(joined([effect.cause, effect.text]))} />{' '}
          {effect.hasPath && <ShowPath effect={effect} />}
        </p>
        {effect.rows.map((row) => (
          <BeforeAndNow key={row.name + row.now} row={row} baseline={withoutTheFault} />
        ))}
      </div>
    )
  );
}

/** `children` name the edit. */
export function Heading({ effect, children }: { readonly effect: Effect; readonly children: ReactNode }) {
  const { difference, verdict } = effect;
  return (
    <strong>
      {children}
      {verdict && beforeVerdict}
      {verdict && (
        <span className={styles.verdict} data-effect={difference}>
          {asSentence(verdict)}
        </span>
      )}
    </strong>
  );
}

interface BeforeAndNowProps {
  readonly row: Row;
  /** Says to which run the earlier value belongs. */
  readonly baseline: (value: string) => string;
}

export function BeforeAndNow({ row: { name, before, now }, baseline }: BeforeAndNowProps) {
  const named = useNames();
  return (
    <p className={styles.row} data-testid="effect-row">
      <Unbroken text={named(joined([name && asSentence(name), baseline(before)]))} />{' '}
      {now && (
        <span className={styles.now}>
          <Unbroken text={isNow(named(now))} />
        </span>
      )}
    </p>
  );
}

export function ShowPath({ effect }: { readonly effect: Effect }) {
  const show = () => {
    const { simulation } = session.getState();
    session.pause();
    whenLoaded(import('./open-path.ts'), ({ openPath }) => openPath(simulation, effect), couldNotLoad);
  };
  return (
    <button type="button" className={styles.show} data-show-path onClick={show}>
      {strings.showPath}
      <ChevronRight size={14} aria-hidden="true" />
    </button>
  );
}
