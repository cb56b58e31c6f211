/** Warns that edits are not saved. Once closed, it stays closed. */
import { useState } from 'react';
import * as strings from '#strings/shell.ts';
import controls from '../../../views/ui/controls.module.css';
import { openShare } from '../../document/session/ui.ts';
import { Note } from './banner.tsx';

export function NotKept({ reason }: { readonly reason: string }) {
  const [closed, setClosed] = useState(false);
  if (closed) return null;
  return (
    <Note label={strings.yourEditsAreNotSaved} onClose={() => setClosed(true)}>
      <p role="alert">
        {strings.storageIs(reason)}{' '}
        <button type="button" className={controls.button} onClick={() => openShare('more')}>
          {strings.exportLabel}
        </button>
      </p>
    </Note>
  );
}
