/** Notes that can be closed. */

import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import * as strings from '#strings/banner.ts';
import { IconButton } from '../../base/controls/button.tsx';
import { useUi } from '../../document/session/ui.ts';
import styles from './banner.module.css';

/** Shown when a link was opened in a browser that has edited runs. */
export function Banner() {
  const closed = useUi((state) => state.welcomeClosed);
  if (closed) return null;
  return (
    <Note label={strings.whatToLook} onClose={() => useUi.setState({ welcomeClosed: true })}>
      <p>
        {strings.youOpenedALink} <a href="#/yours">{strings.yourRuns}</a>.
      </p>
    </Note>
  );
}

interface NoteProps {
  readonly label: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Note({ label, onClose, children }: NoteProps) {
  return (
    <aside className={styles.banner} aria-label={label}>
      {children}
      <IconButton Icon={X} size={15} name={strings.closeThisNote} onClick={onClose} />
    </aside>
  );
}
