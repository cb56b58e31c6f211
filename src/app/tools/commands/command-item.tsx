import { TITLES } from '#strings/commands.ts';
import { present } from '../../../core/base/assert.ts';
import { MenuItem } from '../../base/controls/menu.tsx';
import { commandOf } from './all-commands.ts';
import { showKey } from './keyboard.ts';

export function CommandItem({ id, hint }: { readonly id: string; readonly hint?: string }) {
  const { keys, run } = present(commandOf(id), 'command');
  const title = (
    <>
      {TITLES[id]}
      {keys[0] !== undefined && <kbd>{showKey(keys[0])}</kbd>}
    </>
  );
  // Runs after the menu has closed and returned the focus, so that a dialog can take it.
  return <MenuItem title={title} hint={hint} onSelect={() => setTimeout(run)} />;
}
