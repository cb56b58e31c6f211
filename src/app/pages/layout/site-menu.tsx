/** The menu of every page: the lab's other pages, help, the theme and the language. */
import { DropdownMenu } from 'radix-ui';
import { languages } from '#language';
import * as strings from '#strings/shell.ts';
import styles from '../../base/controls/menu.module.css';
import { Menu } from '../../base/controls/menu.tsx';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { usePage } from '../../document/open/open.ts';
import { useUi } from '../../document/session/ui.ts';
import { switchTheme } from '../../tools/commands/all-commands.ts';
import { CommandItem } from '../../tools/commands/command-item.tsx';
import { LanguageChoices } from './language-choices.tsx';
import { PLACES } from './places.ts';

export function SiteMenu(props: MenuProps) {
  const { kind } = usePage();
  const theme = useUi((state) => state.theme);
  return (
    <Menu name={strings.menu} side="bottom" {...props}>
      <Places />
      {kind !== 'front' && kind !== 'workbench' && <CommandItem id="work" />}
      <CommandItem id="import" />
      <CommandItem id="history" />
      <DropdownMenu.Separator className={styles.separator} />
      <CommandItem id="keys" />
      <DropdownMenu.Item
        className={styles.item}
        onSelect={(event) => {
          event.preventDefault(); // the menu stays open, because there are three choices to go through
          switchTheme();
        }}
      >
        {strings.theme(theme)}
      </DropdownMenu.Item>
      {languages.length > 1 && <LanguageChoices />}
    </Menu>
  );
}

function Places() {
  return (
    <>
      {PLACES.map(({ title, address }) => (
        <DropdownMenu.Item key={address} className={styles.item} asChild>
          <a href={address}>{title}</a>
        </DropdownMenu.Item>
      ))}
      <CommandItem id="manual" />
      <DropdownMenu.Separator className={styles.separator} />
      <CommandItem id="yours" />
    </>
  );
}
