/** The button that starts or ends playing by hand. */

import { Hand } from 'lucide-react';
import * as strings from '#strings/workbench.ts';
import { takeOver } from '../../../core/hand/play.ts';
import { excludedFault } from '../../../story/excluded-fault.ts';
import controls from '../../../views/ui/controls.module.css';
import { useIsHeld, useSession } from '../../document/session/session.ts';
import { takeOverOrLetRun } from '../../tools/commands/commands.ts';
import styles from './workbench.module.css';

export function TakeOverButton() {
  const isHeld = useIsHeld();
  const obstacle = useSession(({ simulation: { scenario }, cursor }) =>
    isHeld || scenario.model.gst === undefined ? undefined : excludedFault(takeOver(scenario, cursor))?.reason,
  );
  return (
    <button
      type="button"
      className={`${controls.button} ${isHeld ? controls.primary : controls.plain} ${styles.quiet}`}
      data-held={isHeld}
      aria-label={isHeld ? undefined : strings.takeOver}
      aria-disabled={obstacle !== undefined}
      title={isHeld ? undefined : (obstacle ?? strings.takeOverHint)}
      onClick={takeOverOrLetRun}
    >
      {!isHeld && <Hand size={14} aria-hidden="true" />}
      {isHeld ? strings.letItRun : <span>{strings.takeOver}</span>}
    </button>
  );
}
