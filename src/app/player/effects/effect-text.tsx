/** An effect in words, with its verdict first. A press shows its path. */

import { ChevronRight } from 'lucide-react';
import { isNow, wasBefore } from '#strings/answer.ts';
import * as strings from '#strings/effect-labels.ts';
import { nameOfFaults } from '../../../story/faults/fault-name.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePath, type NamedEffect, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { useEffectOf } from '../background/use-answer.ts';
import { Unbroken } from '../picture/unbroken.tsx';
import styles from './effects.module.css';

export function EffectText({
  effect,
  title = effect.label,
}: {
  readonly effect: NamedEffect;
  readonly title?: string;
}) {
  const named = useNames();
  const hasPath = effect.path.length > 0;
  const Tag = hasPath ? 'button' : 'span';
  const press = { type: 'button', onClick: () => showPath(effect) } as const;
  return (
    <Tag className={styles.effect} data-testid="effect" {...(hasPath && press)}>
      <Verdict {...effect} label={title} /> <Unbroken text={named(effect.text)} />{' '}
      {hasPath && (
        <span className={styles.show}>
          {strings.showPath}
          <ChevronRight size={14} aria-hidden="true" />
        </span>
      )}
      {effect.rows.map(({ name, before, now }) => (
        <span key={name + now} className={styles.row}>
          {name && <span>{named(name)} </span>}
          <span>
            <Unbroken text={wasBefore(named(before))} />{' '}
            <span className={styles.now}>
              <Unbroken text={isNow(named(now))} />
            </span>
          </span>
        </span>
      ))}
    </Tag>
  );
}

/** It stands below the name of these faults. */
export function EffectOfFaults({ faults }: { readonly faults: readonly number[] }) {
  const run = useSimulation();
  const effect = useEffectOf(faults);
  return effect && <EffectText effect={{ ...effect, label: nameOfFaults(run, faults) }} title={strings.effect} />;
}

export function Verdict({ label, difference, verdict }: NamedEffect) {
  return (
    <strong>
      <Unbroken text={label} />:{' '}
      <span className={styles.verdict} data-effect={difference}>
        {verdict}.
      </span>
    </strong>
  );
}

/** Its events belong to this run, so any other run closes it, as does playing. */
function showPath(path: NamedEffect): void {
  session.play(false);
  session.setState({ selection: undefined, notice: undefined });
  useUi.setState({ path, popover: undefined });
  const stop = session.subscribe(({ simulation, playing }, before) => {
    if (simulation === before.simulation && !playing) return;
    stop();
    closePath();
  });
}
