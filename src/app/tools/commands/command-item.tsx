/** A command in a menu, with its key. */
import { DropdownMenu } from 'radix-ui';
import { TITLES } from '#strings/commands.ts';
import { present } from '../../../core/base/assert.ts';
import styles from '../../base/controls/menu.module.css';
import { commandOf } from './all-commands.ts';
import { showKey } from './keyboard.ts';

export function CommandItem({ id, hint }: { readonly id: string; readonly hint?: string }) {
  const { keys, run } = present(commandOf(id), 'command');
  return (
    // Runs after the menu has closed and returned the focus, so that a dialog can take it.
    <DropdownMenu.Item className={styles.item} onSelect={() => setTimeout(run)}>
      {TITLES[id]}
      {keys[0] !== undefined && <kbd>{showKey(keys[0])}</kbd>}
      {hint !== undefined && <span className={styles.hint}>{hint}</span>}
    </DropdownMenu.Item>
  );
}
