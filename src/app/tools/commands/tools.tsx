/** The Tools menu, with a hint for each tool. */
import { TOOL_HINTS } from '#strings/commands.ts';
import { toolsMenu } from '#strings/shell.ts';
import { Menu } from '../../base/controls/menu.tsx';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { CommandItem } from './command-item.tsx';

export function Tools(props: MenuProps) {
  return (
    <Menu name={toolsMenu} side="bottom" {...props}>
      {Object.entries(TOOL_HINTS).map(([id, hint]) => (
        <CommandItem key={id} id={id} hint={hint} />
      ))}
    </Menu>
  );
}
