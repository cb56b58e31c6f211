/** Says what the user's edits did: in the outcome, under the picture, and in a fault's controls. */

import * as strings from '#strings/effect-labels.ts';
import { isSame } from '../../core/sim/engine/difference.ts';
import { faultLabels } from '../../draw/timeline/fault-label.ts';
import type { UndoEntry } from '../../store/undo.ts';
import type { Effect } from '../../story/effects/effect.ts';
import { EFFECT_WORDS } from '../../story/effects/effect-words.ts';
import { isAction, originOf } from '../../story/origin.ts';
import { useSession } from '../state/session.ts';
import { useNames } from '../state/use-names.ts';
import styles from './effects.module.css';
import { type Effects, useEffects, useHidesEffects } from './use-effects.ts';

type Answer = Effect & { readonly label: string };

/** The others are at their clips. */
const MOST_LISTED = 3;

/** The latest edit has its sentence, unless `outcome` says the same. */
export function EffectList({ outcome }: { readonly outcome: string }) {
  const answers = useAnswers().slice(0, MOST_LISTED);
  return answers.map((answer, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two faults can have the same label
    <EffectText key={index} {...answer} text={index > 0 || outcome.includes(answer.text) ? '' : answer.text} />
  ));
}

/** For a player whose outcome is out of view. It keeps its height while the next answer is computed. */
export function LatestEffect() {
  const [latest] = useAnswers();
  const hasOwnFault = useSession(({ simulation, dragBase }) => ownFaultsOf(dragBase ?? simulation).length > 0);
  if (useHidesEffects() || (!hasOwnFault && latest === undefined)) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long answer scrolls
    <div className={styles.latest} role="status" data-answer tabIndex={0}>
      {latest && <EffectText {...latest} />}
    </div>
  );
}

export function EffectOfFault({ index }: { readonly index: number }) {
  const effect = useEffects()?.faults[index];
  return effect && <EffectText {...effect} label={strings.effect} />;
}

function EffectText({ label, kind, verdict, text }: Answer) {
  const named = useNames();
  return (
    <span className={styles.effect} data-effect={kind} data-testid="effect">
      <strong>
        {label}: <span className={styles.kind}>{EFFECT_WORDS[verdict]}.</span>
      </strong>{' '}
      {named(text)}
    </span>
  );
}

function useAnswers(): readonly Answer[] {
  const effects = useEffects();
  const before = useSession(({ past }) => past.at(-1));
  return effects === undefined ? [] : answersOf(effects, before);
}

/** The latest edit comes first. */
function answersOf({ run, faults, edit }: Effects, before: UndoEntry | undefined): readonly Answer[] {
  const labelOf = faultLabels(run.protocol, run.scenario);
  const isOld = (index: number) => Number(isSame(before?.scenario.faults[index], run.scenario.faults[index]));
  const answers = ownFaultsOf(run)
    .toSorted((a, b) => isOld(a) - isOld(b) || b - a)
    .flatMap((index) => {
      const [fault, effect] = [run.scenario.faults[index], faults[index]];
      return fault && effect ? [{ ...effect, label: labelOf(fault) }] : [];
    });
  return !edit || !before ? answers : [{ ...edit, label: strings.yourEdit(before.label) }, ...answers];
}

function ownFaultsOf(run: Effects['run']): readonly number[] {
  const { ownFaults } = originOf(run);
  return run.scenario.faults.flatMap((fault, index) =>
    ownFaults.includes(index) && !isAction(run, fault) ? [index] : [],
  );
}
