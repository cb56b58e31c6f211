/** The Tools menu, with a hint for each tool. */
import { DropdownMenu } from 'radix-ui';
import * as strings from '#strings/commands.ts';
import { stateAGoal } from '#strings/question.ts';
import { toolsMenu } from '#strings/shell.ts';
import { own } from '../../../core/base/own.ts';
import styles from '../../base/controls/menu.module.css';
import { Menu } from '../../base/controls/menu.tsx';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { allCommands } from './all-commands.ts';
import { titleOf } from './command-names.ts';
import { showKey } from './commands.ts';

/** In the order of the menu. */
const HINTS: Readonly<Record<string, string>> = {
  'what-if': strings.changeThisRunAndSee,
  'side-by-side': strings.twoRunsSideBySide,
  explore: strings.searchSeedsAndFaults,
  goal: stateAGoal,
  present: strings.oneViewFillsTheScreen,
  share: strings.aLinkThatOpensExactly,
  'new-algorithm': strings.writeAnAlgorithmInJavascript,
  'write-lesson': strings.stepsWithTextRunsQuestions,
  export: strings.picturesDataAFilm,
  import: strings.showTheLog,
  yours: strings.everyRunThatYouEdited,
  history: strings.isAListOfReads,
  manual: strings.scenariosCodeAndFormats,
};

export function Tools(props: MenuProps) {
  return (
    <Menu name={toolsMenu} side="bottom" {...props}>
      {Object.keys(HINTS)
        .flatMap((tool) => allCommands.filter(({ id }) => id === tool))
        .map(({ id, keys: [key], run }) => (
          // Runs after the menu has closed and returned the focus, so that a dialog can take it.
          <DropdownMenu.Item key={id} className={styles.item} onSelect={() => setTimeout(run)}>
            {titleOf(id)}
            {key !== undefined && <kbd>{showKey(key)}</kbd>}
            <span className={styles.hint}>{own(HINTS, id)}</span>
          </DropdownMenu.Item>
        ))}
    </Menu>
  );
}
