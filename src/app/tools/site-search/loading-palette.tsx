/** Stands in for the palette until its code has loaded, so that the first keys are not lost. */

import { searchScenariosAndActions } from '#strings/shell.ts';
import { openDialog, setSearchText, useUi } from '../../document/session/ui.ts';
import styles from './palette.module.css';

export function LoadingPalette() {
  const typed = useUi((state) => state.searchText);
  return (
    <div className={styles.palette}>
      <input
        // biome-ignore lint/a11y/noAutofocus: the user has just asked for this field
        autoFocus
        className={styles.input}
        aria-label={searchScenariosAndActions}
        value={typed}
        onChange={(event) => setSearchText(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && openDialog(undefined)}
      />
    </div>
  );
}
