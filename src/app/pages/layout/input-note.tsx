/** Shows that a link was repaired, or warnings about a text or a file. It stays until it is closed. */

import { useStore } from 'zustand';
import * as strings from '#strings/shell.ts';
import { problemText } from '../../../store/in-english.ts';
import { clearNotUtf8, notUtf8 } from '../../../store/not-utf8.ts';
import { type InputNotes, noteInput, useInputNotes } from '../../document/session/input-notes.ts';
import { Note } from './banner.tsx';

const DAMAGE = { repaired: strings.linkRepaired, changed: strings.linkChanged, 'view-cut': strings.linkViewCut };
/** More would push the run off a phone's screen. */
const MAX_WARNINGS = 3;

function InputNote({ damage, warnings = [] }: InputNotes) {
  const more = warnings.length - MAX_WARNINGS;
  const sentences = [
    ...(damage === undefined ? [] : [DAMAGE[damage]]),
    ...warnings.slice(0, MAX_WARNINGS).map((warning) => strings.warning(problemText(warning))),
    ...(more > 0 ? [strings.moreWarnings(more)] : []),
  ];
  return (
    <Note label={strings.aboutWhatWasOpened} onClose={close}>
      <p role="status" style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}>
        {sentences.join('\n')}
      </p>
    </Note>
  );
}

function close(): void {
  noteInput();
  clearNotUtf8();
}

export function CurrentInputNote() {
  const { notes } = useInputNotes();
  const files = [...useStore(notUtf8)].map(([name, line]) => ({ path: '', message: strings.notUtf8(name, line) }));
  if (notes === undefined && files.length === 0) return null;
  return <InputNote damage={notes?.damage} warnings={[...files, ...(notes?.warnings ?? [])]} />;
}
