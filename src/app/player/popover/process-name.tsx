/** A process's name, which can be typed over. It is a button at first, so that a phone shows no keyboard unasked. */
import { Pencil } from 'lucide-react';
import { useRef, useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { MAX_PROCESS_NAME_LENGTH } from '../../../core/scenario/limits.ts';
import { displayName } from '../../../core/sim/display-name.ts';
import { renameProcess } from '../../../store/name-edits.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useSimulation } from '../../document/session/session.ts';
import { oneLine, useSaveOnClose } from '../marks/words-field.tsx';
import styles from './target-popover.module.css';

export function ProcessName({ process }: { readonly process: ProcessId }) {
  const { protocol, scenario } = useSimulation();
  const name = displayName(protocol, scenario, process);
  const [isTyping, setTyping] = useState(false);
  const [takesFocus, setTakesFocus] = useState(false);
  const unsaved = useRef<string>(undefined);
  const save = () => {
    if (unsaved.current !== undefined) renameProcess(session, process, oneLine(unsaved.current), strings.rename(name));
    unsaved.current = undefined;
  };
  useSaveOnClose(save);
  if (!isTyping)
    return (
      <button
        type="button"
        ref={takesFocus ? focus : undefined}
        className={styles.name}
        aria-label={strings.rename(name)}
        onClick={() => setTyping(true)}
      >
        <bdi>{name}</bdi>
        <Pencil size={13} aria-hidden="true" />
      </button>
    );
  return (
    <input
      ref={focus}
      className={controls.field}
      aria-label={strings.nameOf(process)}
      data-handles-escape
      size={14}
      maxLength={MAX_PROCESS_NAME_LENGTH}
      enterKeyHint="done"
      defaultValue={name}
      placeholder={displayName(protocol, { ...scenario, names: {} }, process)}
      onFocus={({ target }) => target.select()}
      onChange={({ target }) => {
        unsaved.current = target.value;
      }}
      onBlur={save}
      onKeyDown={(event) => {
        if ((event.key !== 'Enter' && event.key !== 'Escape') || event.nativeEvent.isComposing) return;
        event.preventDefault();
        if (event.key === 'Escape') unsaved.current = undefined;
        save();
        setTyping(false);
        setTakesFocus(true);
      }}
    />
  );
}

function focus(element: HTMLElement | null): void {
  element?.focus();
}
