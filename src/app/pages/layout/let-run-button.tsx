/** The button that ends playing by hand. */

import * as strings from '#strings/workbench.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { useIsHeld } from '../../document/session/session.ts';
import { takeOverOrLetRun } from '../../tools/commands/commands.ts';

export function LetRunButton() {
  return (
    useIsHeld() && (
      <button type="button" className={classes(controls.button, controls.primary)} onClick={takeOverOrLetRun}>
        {strings.letItRun}
      </button>
    )
  );
}
