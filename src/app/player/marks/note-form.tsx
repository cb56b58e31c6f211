/** Pins a note to a process, message or event, or names an event. */

import { useState } from 'react';
import { flushSync } from 'react-dom';
import * as strings from '#strings/marks.ts';
import { MAX_MARK_LENGTHS } from '../../../core/scenario/limits.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { MarkTarget } from '../../../story/marks/placed-marks.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Button } from '../../base/controls/button.tsx';
import { type MarkedMoment, nameEvent, setMarks } from './mark-actions.ts';
import { targetTitle } from './mark-words.ts';
import styles from './marks.module.css';
import { oneLine, useSaveOnClose } from './words-field.tsx';

interface NoteFormProps {
  readonly run: Simulation;
  readonly moment: MarkedMoment;
  /** The first is chosen. */
  readonly targets: readonly MarkTarget[];
  readonly takesFocus?: boolean;
  readonly onDone?: () => void;
}

export function NoteForm({ run, moment, targets, takesFocus, onDone }: NoteFormProps) {
  const [chosen, setChosen] = useState<MarkTarget>();
  const [typed, setTyped] = useState('');
  const on = targets.find((one) => one === chosen) ?? targets[0] ?? '';
  const text = oneLine(typed);
  const pin = () => text !== '' && setMarks(moment, [{ kind: 'note', on, text }]);
  const finish = () => {
    // Closing would otherwise still see the words, and pin them again.
    flushSync(() => setTyped(''));
    onDone?.();
  };
  useSaveOnClose(() => {
    pin();
    // A page that was left can come back with this form.
    setTyped('');
  });
  return (
    <form
      className={styles.field}
      onSubmit={(event) => {
        event.preventDefault();
        pin();
        finish();
      }}
    >
      <label className={styles.line}>
        <span className={controls.label}>{strings.newNoteAt}</span>
        <Select value={on} choices={targets.map((id) => ({ id, title: targetTitle(run, id) }))} onChoose={setChosen} />
      </label>
      <div className={styles.line}>
        <input
          className={controls.field}
          aria-label={strings.note}
          placeholder={strings.yourWords}
          // biome-ignore lint/a11y/noAutofocus: the user has just asked for this field
          autoFocus={takesFocus}
          maxLength={MAX_MARK_LENGTHS.note}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
        <button type="submit" className={controls.button} disabled={text === ''}>
          {strings.pin}
        </button>
        {typeof on === 'number' && (
          <Button
            title={strings.nameStays(MAX_MARK_LENGTHS.name)}
            disabled={text === '' || text.length > MAX_MARK_LENGTHS.name}
            onClick={() => {
              nameEvent(on, text);
              finish();
            }}
          >
            {strings.useAsName}
          </Button>
        )}
      </div>
    </form>
  );
}
