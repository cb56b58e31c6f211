/** Says what the user's edits did: in the outcome, under the picture, and in a fault's controls. */

import * as strings from '#strings/effect-labels.ts';
import { undoMyChanges } from '#strings/pages.ts';
import { isSameLine } from '../../../core/sim/staging/written.ts';
import { faultLabels } from '../../../draw/timeline/fault-label.ts';
import type { UndoEntry } from '../../../store/undo.ts';
import { isAction, originOf } from '../../../story/origin.ts';
import { useSession } from '../../document/session/session.ts';
import { type Answer, useUi } from '../../document/session/ui.ts';
import { type Effects, useEffects, useHidesEffects } from '../background/use-effects.ts';
import { EffectText } from './effect-text.tsx';
import styles from './effects.module.css';
import { useToldOutcome } from './told-outcome.ts';

/** The others are at their clips. */
const MAX_LISTED = 3;

/** Only the latest edit has its sentences. */
export function EffectList({ outcome }: { readonly outcome: string | undefined }) {
  const hasPath = useUi(({ path }) => path !== undefined);
  const answers = useAnswers().slice(0, MAX_LISTED);
  return answers.map((answer, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two faults can have the same label
    <EffectText key={index} answer={answer} outcome={outcome} extent={index > 0 || hasPath ? 'verdict' : 'cause'} />
  ));
}

/** For a player whose outcome is out of view. It keeps its height while the next answer is computed. */
export function LatestEffect() {
  const [latest] = useAnswers();
  const outcome = useToldOutcome();
  const hasPath = useUi(({ path }) => path !== undefined);
  const hasOwnFault = useSession(({ simulation, dragBase }) => ownFaultsOf(dragBase ?? simulation).length > 0);
  if (useHidesEffects() || (!hasOwnFault && latest === undefined)) return null;
  return (
    <div
      className={styles.latest}
      role="status"
      data-answer
      hidden={hasPath}
      tabIndex={latest?.path.length ? undefined : 0}
    >
      {latest && <EffectText answer={latest} extent="result" outcome={outcome} />}
    </div>
  );
}

export function EffectOfFault({ index }: { readonly index: number }) {
  const effects = useEffects();
  const answer = effects && answerOf(effects, index);
  return answer && <EffectText answer={answer} title={strings.effect} />;
}

function useAnswers(): readonly Answer[] {
  const effects = useEffects();
  const before = useSession(({ past }) => past.at(-1));
  return effects === undefined ? [] : answersOf(effects, before);
}

/** The latest edit comes first. */
function answersOf(effects: Effects, before: UndoEntry | undefined): readonly Answer[] {
  const { run, edit, endsWell } = effects;
  const isOld = (index: number) => Number(isSameLine(before?.scenario.faults[index], run.scenario.faults[index]));
  const answers = ownFaultsOf(run)
    .toSorted((a, b) => isOld(a) - isOld(b) || b - a)
    .flatMap((index) => answerOf(effects, index) ?? []);
  if (!edit || !before || before.label === undoMyChanges) return answers;
  return [{ ...edit, endsWell, label: strings.yourEdit(before.label) }, ...answers];
}

function answerOf({ run, faults, endsWell }: Effects, index: number): Answer | undefined {
  const fault = run.scenario.faults[index];
  const effect = faults[index];
  return fault && effect && { ...effect, endsWell, label: faultLabels(run.protocol, run.scenario)(fault) };
}

function ownFaultsOf(run: Effects['run']): readonly number[] {
  const { ownFaults } = originOf(run);
  return run.scenario.faults.flatMap((fault, index) =>
    ownFaults.includes(index) && !isAction(run, fault) ? [index] : [],
  );
}
