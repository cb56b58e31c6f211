/** The button that opens the menu of all tools. */

import { ChevronDown } from 'lucide-react';
import { toolsMenu } from '#strings/shell.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { MenuButton } from '../../base/controls/menu-button.tsx';

const Tools = lazy(async () => (await import('./tools.tsx')).Tools);

export function ToolsMenu() {
  return (
    <MenuButton className={controls.button} Menu={Tools}>
      {toolsMenu}
      <ChevronDown size={14} aria-hidden="true" />
    </MenuButton>
  );
}
