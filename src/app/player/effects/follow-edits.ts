/** Loads the code that follows an edit when the first edit is made. */

import * as strings from '#strings/controls.ts';
import { session } from '../../document/session/session.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';

export function followEdits(): () => void {
  return session.subscribe(({ lastEdit, opening }, before) => {
    if (lastEdit !== undefined && lastEdit !== before.lastEdit && opening === before.opening)
      whenLoaded(import('./after-edit.ts'), ({ afterEdit }) => afterEdit(lastEdit), strings.couldNotLoad);
  });
}
