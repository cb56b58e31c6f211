/** Warns on any page that the browser has refused some work, and offers a file with it. */

import { useContext, useState } from 'react';
import { useStore } from 'zustand';
import * as strings from '#strings/shell.ts';
import controls from '../../../views/ui/controls.module.css';
import { useListener } from '../../../views/ui/use-listener.ts';
import { notSaved } from '../../base/browser/storage.ts';
import { Button } from '../../base/controls/button.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import { useOpen } from '../../document/open/open.ts';
import { Note } from './banner.tsx';

export function NotKept() {
  const { reason, local } = useStore(notSaved);
  // What `localStorage` has refused ends with the page.
  useListener('beforeunload', local !== undefined && ((event) => event.preventDefault()));
  return reason === undefined ? null : <Warning key={`${reason} ${local}`} reason={reason} />;
}

const WARNINGS = {
  full: strings.storageIsFull,
  blocked: strings.oldTabBlocksStorage,
  'not available': strings.storageIsNotAvailable,
} as const;

/** Once closed, it stays closed until the state of the storage changes. */
function Warning({ reason }: { readonly reason: keyof typeof WARNINGS }) {
  const [isClosed, setClosed] = useState(false);
  const isPresenting = useOpen((open) => open.isPresenting);
  const isOnYours = useOpen(({ page }) => page.kind === 'yours');
  if (isClosed || isPresenting) return null;
  return (
    <Note label={strings.aboutStorage} onClose={() => setClosed(true)}>
      <p role="alert">
        {WARNINGS[reason]} <SaveAllButton />{' '}
        {reason === 'full' && !isOnYours && (
          <a className={controls.button} href="#/yours">
            {strings.chooseWhatToDelete}
          </a>
        )}
      </p>
    </Note>
  );
}

export function SaveAllButton() {
  const { saveAll } = useContext(Shell);
  return <Button onClick={saveAll}>{strings.saveAFile}</Button>;
}
