/** The command palette: searches content and commands. */

import { Command } from 'cmdk';
import { useEffect, useState } from 'react';
import * as strings from '#strings/palette.ts';
import controls from '../../../views/ui/controls.module.css';
import { English } from '../../../views/ui/english-only.tsx';
import { openDialog, setSearchText, useUi } from '../../document/session/ui.ts';
import { commandOf } from '../commands/all-commands.ts';
import { showKey } from '../commands/keyboard.ts';
import type { Entry } from './entry.ts';
import { allEntries, labelOf, MAX_RESULTS, openEntry, useAnswer } from './lab-search.ts';
import { isOffered } from './page-actions.ts';
import styles from './palette.module.css';

export function Palette() {
  const typed = useUi((state) => state.searchText);
  const answer = useAnswer(typed);
  const found =
    answer?.entries.slice(0, MAX_RESULTS) ??
    allEntries().filter((entry) => (entry.kind === 'action' || entry.kind === 'topic') && isOffered(entry));
  // The best result stays selected when the lessons' steps arrive and change the order.
  const [selected, setSelected] = useState('');
  const best = found[0]?.id ?? '';
  useEffect(() => setSelected(best), [best]);
  const close = () => openDialog(undefined);
  return (
    <Command.Dialog
      open
      onOpenChange={(open) => !open && close()}
      label={strings.searchScenariosAndActions}
      shouldFilter={false}
      value={selected}
      onValueChange={setSelected}
      overlayClassName={controls.dialogShade ?? ''}
      contentClassName={styles.palette ?? ''}
    >
      <Command.Input
        // The dialog would focus it too, but would select the text, which the next key then replaces.
        autoFocus
        className={styles.input}
        placeholder={strings.searchPaxosSplitBrainExport}
        value={typed}
        onValueChange={setSearchText}
      />
      <p className={styles.note} role="status">
        {answer?.note}
      </p>
      <Command.List className={styles.list}>
        <Command.Empty className={controls.nothing}>{strings.nothingFoundTryAProtocol}</Command.Empty>
        {found.map((entry) => (
          <Command.Item
            key={entry.id}
            value={entry.id}
            className={styles.item}
            onSelect={() => {
              close();
              openEntry(entry);
            }}
          >
            {entry.title}
            <Aside entry={entry} />
            {entry.kind === 'idea' && (
              <small>
                <English>{entry.about}</English>
              </small>
            )}
          </Command.Item>
        ))}
      </Command.List>
    </Command.Dialog>
  );
}

function Aside({ entry }: { readonly entry: Entry }) {
  const key = commandOf(entry.id)?.keys[0];
  return key === undefined ? <span className={styles.protocol}>{labelOf(entry)}</span> : <kbd>{showKey(key)}</kbd>;
}
