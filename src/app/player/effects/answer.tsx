/** The answer to the last edit: whole beside the picture or in a popover, and its first words below the picture. */

import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import * as strings from '#strings/answer.ts';
import { yourEdit } from '#strings/effect-labels.ts';
import { inTheEnd } from '#strings/inspector.ts';
import type { Answer, FaultLine } from '../../../story/answer/answer.ts';
import { datedName, nameOfFaults } from '../../../story/faults/fault-name.ts';
import { anchorOf } from '../../../views/ui/on-screen.ts';
import { type NamedEffect, openPopover, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { type ShownAnswer, useAnswer } from '../background/use-answer.ts';
import ending from '../map/outcome.module.css';
import { Unbroken } from '../picture/unbroken.tsx';
import { EffectOfFaults, EffectText, Verdict } from './effect-text.tsx';
import styles from './effects.module.css';

export function WholeAnswer() {
  const answer = useAnswer();
  return (
    <div className={styles.whole}>
      {answer && <Ending {...answer.outcome} />}
      <Changes />
    </div>
  );
}

export function Ending({ result, text }: Answer['outcome']) {
  const named = useNames();
  return (
    <span className={ending.ending} data-result={result} data-testid="outcome">
      <strong>{inTheEnd}</strong> <Unbroken text={named(text)} />
    </span>
  );
}

/** All that follows the outcome. */
export function Changes() {
  const answer = useAnswer();
  const effect = answer && namedEffect(answer);
  return (
    effect && (
      <>
        <EffectText effect={effect} />
        {answer.lines.length > 0 && <FaultLines {...answer} />}
      </>
    )
  );
}

function FaultLines({ run, lines }: ShownAnswer) {
  const named = useNames();
  const [open, setOpen] = useState<FaultLine>();
  return (
    <ul className={styles.lines} aria-label={strings.faults}>
      {lines.map((line) => (
        <li key={line.faults[0]}>
          <button
            type="button"
            className={styles.line}
            aria-expanded={line === open}
            onClick={() => setOpen(line === open ? undefined : line)}
          >
            <ChevronRight size={14} aria-hidden="true" />
            <span>
              <Unbroken text={datedName(run, line.faults) + (line.text && `: ${named(line.text)}`)} />
            </span>
          </button>
          {line === open && <EffectOfFaults faults={line.faults} />}
        </li>
      ))}
    </ul>
  );
}

/** For a player without the answer beside it. It keeps its height while the next answer is computed. */
export function FirstWords() {
  const answer = useAnswer();
  const named = useNames();
  const hasPath = useUi(({ path }) => path !== undefined);
  const effect = answer && namedEffect(answer);
  return (
    <div className={styles.latest} role="status" data-answer hidden={hasPath}>
      {effect && (
        <button
          type="button"
          data-testid="effect"
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => openPopover({ kind: 'answer' }, anchorOf(currentTarget))}
        >
          <span className={styles.clamped}>
            <Verdict {...effect} /> <Unbroken text={named(effect.text || answer.outcome.text)} />
          </span>
          <ChevronRight className={styles.show} size={16} role="img" aria-label={strings.more} />
        </button>
      )}
    </div>
  );
}

function namedEffect({ run, effect, edit }: ShownAnswer): NamedEffect | undefined {
  return effect && { ...effect, label: effect.faults.length > 0 ? nameOfFaults(run, effect.faults) : yourEdit(edit) };
}
