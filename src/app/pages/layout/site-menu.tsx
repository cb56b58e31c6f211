/** Holds the parts of the header that a narrow window has no room for. */
import { DropdownMenu } from 'radix-ui';
import { languages } from '#language';
import * as strings from '#strings/shell.ts';
import styles from '../../base/controls/menu.module.css';
import { Menu } from '../../base/controls/menu.tsx';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { backToWork } from '../../document/navigation/address.ts';
import { usePage } from '../../document/open/page.ts';
import { useUi } from '../../document/session/ui.ts';
import { switchTheme } from '../../tools/commands/commands.ts';
import { LanguageChoices } from './language-choices.tsx';
import { PLACES } from './places.ts';

export function SiteMenu(props: MenuProps) {
  const { kind } = usePage();
  const theme = useUi((state) => state.theme);
  return (
    <Menu name={strings.menu} side="bottom" {...props}>
      {[...PLACES, { title: strings.yourRuns, address: '#/yours' }].map(({ title, address }) => (
        <DropdownMenu.Item key={address} className={styles.item} asChild>
          <a href={address}>{title}</a>
        </DropdownMenu.Item>
      ))}
      {kind !== 'workbench' && kind !== 'front' && (
        <DropdownMenu.Item className={styles.item} onSelect={backToWork}>
          {strings.backToTheWorkbench}
        </DropdownMenu.Item>
      )}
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
