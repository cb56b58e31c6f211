/** A goal's text, and below it the words that may stand at the caret. */
import { type KeyboardEvent, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import * as strings from '#strings/goal.ts';
import type { GoalNames } from '../../../core/sim/goal/names.ts';
import { readGoal } from '../../../core/sim/goal/read-goal.ts';
import { tellGoal } from '../../../story/paraphrase/tell-goal.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { InputWarning } from '../../../views/ui/input-warning.tsx';
import { ReadAs } from '../../../views/ui/read-as.tsx';
import suggestions from '../../base/controls/suggestions.module.css';
import { completed, completionsAt, type Declared } from './completions.ts';
import styles from './goal-editor.module.css';
import type { Samples } from './samples.ts';
import { VERBATIM } from './use-typed.ts';

interface GoalFieldProps {
  readonly text: string;
  readonly problem: string | undefined;
  readonly warning: string | undefined;
  readonly names: GoalNames;
  readonly samples: Samples;
  readonly protocol: Declared;
  readonly onType: (text: string) => void;
}

export function GoalField({ text, problem, warning, names, samples, protocol, onType }: GoalFieldProps) {
  const id = useId();
  const { area, options, active, moveCaret, accept, onKeyDown } = useCompletion(
    { text, names, samples, protocol, onType },
    id,
  );
  const read = readGoal(text, names);
  const keys = { onKeyDown, 'aria-activedescendant': active < 0 ? undefined : `${id}-${active}` };
  return (
    <div className={styles.text}>
      <textarea
        ref={area}
        className={controls.field}
        rows={2}
        aria-label={strings.goal}
        aria-invalid={problem !== undefined}
        aria-describedby={`${id}-problem`}
        aria-autocomplete="list"
        aria-controls={`${id}-words`}
        placeholder={strings.typeAGoal}
        value={text}
        onChange={({ target }) => {
          moveCaret(target);
          onType(target.value);
        }}
        onSelect={({ currentTarget }) => moveCaret(currentTarget)}
        {...VERBATIM}
        {...keys}
      />
      <div
        id={`${id}-words`}
        className={styles.words}
        role="listbox"
        tabIndex={0}
        aria-label={strings.nextWords}
        {...keys}
      >
        {options.map(({ text: word, detail }, index) => (
          <button
            key={word}
            id={`${id}-${index}`}
            type="button"
            role="option"
            tabIndex={-1}
            className={classes(suggestions.word, styles.word)}
            aria-selected={index === active}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => accept(word)}
          >
            {word} {detail && <span>{detail}</span>}
          </button>
        ))}
      </div>
      <p id={`${id}-problem`} role="status" className={classes(controls.error, styles.problem)}>
        {problem ? <span lang="en">{problem}</span> : <InputWarning text={warning} />}
        {read.ok && !problem && !warning && <ReadAs words={tellGoal(read.value.condition)} />}
      </p>
    </div>
  );
}

/** Up and Down choose a word, and Enter takes it. A word that has been begun chooses its first completion. */
function useCompletion(
  { text, names, samples, protocol, onType }: Omit<GoalFieldProps, 'problem' | 'warning'>,
  id: string,
) {
  const area = useRef<HTMLTextAreaElement>(null);
  const [place, setPlace] = useState<{ readonly text: string; readonly caret: number; readonly chosen?: number }>();
  // After a change on the cards, the text goes on at its end.
  const { caret, chosen } = place?.text === text ? place : { caret: Number.POSITIVE_INFINITY, chosen: undefined };
  const padded = caret > text.length && text !== '' ? `${text} ` : text;
  const completions = completionsAt(padded, Math.min(caret, padded.length), names, samples, protocol);
  const { options, from, to } = completions;
  const exact = options.findIndex((one) => one.text === text.slice(from, to));
  const active = Math.min(chosen ?? (from < to ? Math.max(exact, 0) : -1), options.length - 1);
  const moveCaret = ({ value, selectionStart }: HTMLTextAreaElement) => {
    if (value !== place?.text || selectionStart !== caret) setPlace({ text: value, caret: selectionStart });
  };
  const accept = (word: string) => {
    const [next, nextCaret] = completed(padded, completions, word);
    flushSync(() => {
      setPlace({ text: next, caret: nextCaret });
      onType(next);
    });
    area.current?.setSelectionRange(nextCaret, nextCaret);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!['Enter', 'ArrowDown', 'ArrowUp'].includes(event.key) || event.nativeEvent.isComposing) return;
    event.preventDefault();
    const word = options[active]?.text;
    if (event.key === 'Enter') return word === undefined ? undefined : accept(word);
    const next = event.key === 'ArrowDown' ? (active + 1) % options.length : (active < 1 ? options.length : active) - 1;
    if (options.length > 0) setPlace({ text, caret, chosen: next });
    document.getElementById(`${id}-${next}`)?.scrollIntoView({ block: 'nearest' });
  };
  return { area, options, active, moveCaret, accept, onKeyDown };
}
